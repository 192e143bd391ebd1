"""Builds the programs of stock_decoders/ with the stock sbe-tool. Each builder returns the command that runs its program."""

import re
import shutil
import subprocess
import tomllib
from pathlib import Path

from documents import ROOT
from schema_client import SERVER_MESSAGES, Schema

SOURCES = ROOT / "testing/clients/stock_decoders"
JARS = f"{ROOT}/build/tools/*"
QUICK_START = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
JAVA = ["java", *QUICK_START, "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"]


def run(folder: Path, *command: str | Path) -> None:
    subprocess.run(command, cwd=folder, check=True, timeout=600)


def generate(schema: Schema, language: str, folder: Path) -> None:
    run(folder, *JAVA, "-cp", JARS, f"-Dsbe.target.language={language}", "-Dsbe.java.generate.interfaces=true", "-Dsbe.output.dir=.",
        "uk.co.real_logic.sbe.SbeTool", schema.path)


def build_java(schema: Schema, folder: Path) -> list[str]:
    generate(schema, "Java", folder)
    cases = "".join(f"case {template} -> new {schema.package}.{name}Decoder();" for name, template in SERVER_MESSAGES.items())
    (folder / "Dispatch.java").write_text(
        f"class Dispatch {{ static org.agrona.sbe.MessageDecoderFlyweight decoder(int id) {{ return switch (id) {{ {cases} default -> null; }}; }} }}")
    run(folder, "javac", *(f"-J{option}" for option in QUICK_START), "-cp", JARS, "-sourcepath", ".", "-d", ".", SOURCES / "ReadFrames.java")
    return [*JAVA, "-cp", f"{JARS}:{folder}", "ReadFrames"]


def build_go(schema: Schema, folder: Path) -> list[str]:
    generate(schema, "Golang", folder)
    next(folder.rglob("SbeMarshalling.go")).parent.rename(folder / "codecs")
    cases = "".join(f"case {template}: return &codecs.{name}{{}}\n" for name, template in SERVER_MESSAGES.items())
    (folder / "dispatch.go").write_text(f'package main\nimport codecs "frames/codecs"\nfunc decoder(id uint16) message {{ switch id {{ {cases} }}; return nil }}')
    (folder / "go.mod").write_text("module frames\ngo 1.27\n")
    shutil.copy(SOURCES / "read_frames.go", folder)
    run(folder, "go", "build", "-buildvcs=false", "-gcflags=all=-N -l -dwarf=false", "-o", "read_frames", ".")
    # Go's range checks refuse the zeros with which SBE pads a name, and the records of version 1.
    checked = [str(template) for name, template in SERVER_MESSAGES.items() if schema.version > 1 and schema.messages[name].find("*[@type='Name16']") is None]
    return [str(folder / "read_frames"), *checked]


def snake_case(name: str) -> str:
    return re.sub(r"(?<=[a-z])(?=[A-Z])", "_", name).lower()


def rust_case(schema: Schema, name: str) -> str:
    steps = [f"let mut m = {snake_case(name)}_codec::{name}Decoder::default().wrap(ReadBuf::new(frame), 14, block, version);"]
    for member in schema.messages[name]:
        getter = snake_case(member.attrib["name"])
        if member.tag == "group":
            unwrap = ".unwrap()" if member.get("sinceVersion") else ""
            steps.append(f"let mut g = m.{getter}_decoder(){unwrap}; while g.advance().unwrap().is_some() {{}} m = g.parent().unwrap();")
        elif member.tag == "data":
            steps.append(f"let place = m.{getter}_decoder(); m.{getter}_slice(place);")
        elif schema.type_of(member).tag == "enum":
            steps.append(f'assert_ne!(format!("{{:?}}", m.{getter}()), "NullVal");')
    return f"{SERVER_MESSAGES[name]} => {{ {' '.join(steps)} m.get_limit() }}\n"


def build_rust(schema: Schema, folder: Path) -> list[str]:
    generate(schema, "Rust", folder)
    cases = "".join(rust_case(schema, name) for name in SERVER_MESSAGES)
    (folder / "dispatch.rs").write_text(
        f"use codecs::*;\npub fn decode(frame: &[u8], id: u16, block: u16, version: u16) -> usize {{ match id {{ {cases} _ => 0 }} }}")
    shutil.copy(SOURCES / "read_frames.rs", folder)
    rustc = ["rustc", "--cap-lints=allow"]
    edition = tomllib.loads(next(folder.rglob("Cargo.toml")).read_text())["package"]["edition"]  # sbe-tool chooses the codecs' edition
    run(folder, *rustc, f"--edition={edition}", "--crate-type=lib", "--crate-name=codecs", next(folder.rglob("lib.rs")))
    run(folder, *rustc, "--edition=2024", "--extern=codecs=libcodecs.rlib", "read_frames.rs")
    return [str(folder / "read_frames")]


BUILDERS = {"javac": build_java, "go": build_go, "rustc": build_rust}  # by compiler
