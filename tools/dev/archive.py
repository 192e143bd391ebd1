#!/usr/bin/env python3
"""Builds the release archive from a finished build: tools/dev/archive.py BUILD TOOLCHAIN DIRECTORY

TOOLCHAIN is the environment of environment-archive.yml, with which BUILD was compiled. The archive holds the programs, every library
that they load except glibc, and a Java runtime. It goes to DIRECTORY, unless something in it would not run on glibc 2.28."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
OLDEST_GLIBC = (2, 28)
GLIBC_LIBRARY = re.compile(r"(ld-linux-x86-64|lib(c|m|dl|rt|pthread|resolv|util))\.so\.\d")
JAVA_MODULES = "java.base,java.management,jdk.unsupported"
PACKAGES_OUTSIDE_LIB = ("cli11", "libboost-headers", "openjdk", "rapidjson", "tomlplusplus")
# Replaces the toolchain's path in the libraries. They would look there for settings and plugins, and on another machine anybody may own that path.
NOWHERE = b"/nonexistent"
OFFER_OF_SOURCE = """Offer of source code

This archive contains conda-forge's builds of the components below, which are under the GNU GPL or LGPL. The folder java is OpenJDK.
Each component's folder here has its build recipe, with the address and the checksum of its source code, and all patches and scripts.
tools/dev/archive.py in Lockstep's source code strips the binaries and changes their search paths.

For three years after you received this archive, its publisher will give anybody a machine-readable copy of the complete corresponding
source code, for no more than the cost of sending it. Ask at the place where the archive was published.

"""


def run(*command: str | Path) -> str:
    done = subprocess.run(command, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if done.returncode != 0:
        sys.exit(f"archive: {' '.join(map(str, command))} failed:\n{done.stdout}")
    return done.stdout


def elf_files(tree: Path) -> list[Path]:
    def is_elf(path: Path) -> bool:
        with path.open("rb") as file:
            return file.read(4) == b"\x7fELF"

    return [path for path in sorted(tree.rglob("*")) if path.is_file() and not path.is_symlink() and is_elf(path)]


class Archive:
    def __init__(self, build: Path, toolchain: Path, tree: Path) -> None:
        self.build, self.toolchain, self.tree = build, toolchain, tree
        self.patchelf = toolchain / "bin/patchelf"

    def binutil(self, name: str, *arguments: str | Path) -> str:
        return run(self.toolchain / f"bin/x86_64-conda-linux-gnu-{name}", *arguments)

    def add_programs(self) -> None:
        for name in ("lockstep", "lockstep-tools", "lockstep-aeron.jar", "aeron-all.jar"):
            shutil.copy(self.build / name, self.tree)
        run(self.toolchain / "lib/jvm/bin/jlink", "--add-modules", JAVA_MODULES, "--no-header-files", "--no-man-pages", "--output", self.tree / "java")

    def add_libraries(self) -> None:
        (self.tree / "lib").mkdir()
        waiting = elf_files(self.tree)
        present = {path.name for path in waiting}
        while waiting:
            for name in run(self.patchelf, "--print-needed", waiting.pop()).split():
                if name not in present and not GLIBC_LIBRARY.fullmatch(name):
                    present.add(name)
                    waiting.append(Path(shutil.copy(self.toolchain / "lib" / name, self.tree / "lib")))

    def relocate(self, path: Path) -> None:
        path.chmod(0o755)
        self.binutil("strip", "--strip-unneeded" if path.parent.name == "lib" else "--strip-debug", path)
        folders = [self.tree / "lib"]
        if path.is_relative_to(self.tree / "java"):
            folders += [self.tree / "java/lib", self.tree / "java/lib/server"]
        # Unlike RUNPATH, RPATH takes precedence over the user's LD_LIBRARY_PATH.
        run(self.patchelf, "--force-rpath", "--set-rpath", ":".join(f"$ORIGIN/{os.path.relpath(folder, path.parent)}" for folder in folders), path)
        prefix = os.fsencode(self.toolchain)
        # Each string keeps its place and its length, as when conda installs a library.
        path.write_bytes(re.sub(re.escape(prefix) + rb"[^\0]*", lambda text: text[0].replace(prefix, NOWHERE).ljust(len(text[0]), b"\0"), path.read_bytes()))

    def check_glibc(self, path: Path) -> None:
        for version in set(re.findall(r"Name: GLIBC_(\S+)", self.binutil("readelf", "--version-info", path))):
            if not version[0].isdigit() or tuple(map(int, version.split(".")[:2])) > OLDEST_GLIBC:
                sys.exit(f"archive: {path.name} needs GLIBC_{version}")

    def add_class_archives(self) -> None:
        """Both shorten a node's start."""
        run(self.tree / "java/bin/java", "-Xshare:dump", "-XX:+UseSerialGC")
        run(self.tree / "lockstep", "cluster", "class-archive")

    def add_documents(self) -> None:
        for name in run("git", "-C", SOURCE, "ls-files", "-z", ":(glob)*.md", "docs", "deploy", "examples", "schema").rstrip("\0").split("\0"):
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SOURCE / name, self.tree / name)

    def add_licences(self) -> None:
        licences = self.tree / "licences"
        licences.mkdir()
        shutil.copy(SOURCE / "web/dist/assets/licences.txt", licences / "web-ui.txt")
        shipped = {(self.toolchain / "lib" / path.name).resolve() for path in (self.tree / "lib").iterdir()}
        offered = []
        for record in sorted(self.toolchain.glob("conda-meta/*.json")):
            package = json.loads(record.read_text())
            if package["name"] in PACKAGES_OUTSIDE_LIB or any(self.toolchain / name in shipped for name in package["files"]):
                folder, info = licences / f"{package['name']}-{package['version']}", Path(package["extracted_package_dir"], "info")
                folder.mkdir()
                (folder / "SPDX").write_text(f"{package['license']}\n")
                if (info / "licenses").is_dir():
                    shutil.copytree(info / "licenses", folder, dirs_exist_ok=True)
                if "GPL" in package["license"]:
                    shutil.copytree(info / "recipe", folder / "recipe")
                    offered.append(f"  {folder.name}, build {package['build']}: {package['license']}\n")
        (licences / "SOURCE.txt").write_text(OFFER_OF_SOURCE + "".join(offered))

    def assemble(self) -> None:
        self.add_programs()
        self.add_libraries()
        for path in elf_files(self.tree):
            self.relocate(path)
            self.check_glibc(path)
        self.add_class_archives()
        self.add_documents()
        self.add_licences()


def main() -> None:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    build, toolchain, directory = (Path(argument).resolve() for argument in sys.argv[1:])
    version = run(build / "lockstep", "--version").split()[1].rstrip(",")
    name = f"lockstep-{version}-linux-x86_64"
    directory.mkdir(parents=True, exist_ok=True)
    for older in directory.glob("lockstep-*-linux-x86_64.tar.gz"):
        older.unlink()
    with tempfile.TemporaryDirectory(dir=directory) as work:
        tree = Path(work, name)
        tree.mkdir()
        Archive(build, toolchain, tree).assemble()
        # A minimal Debian has gzip, but neither xz nor zstd.
        run("tar", "--create", "--gzip", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--mode=u+w,go+rX,go-w",
            "--file", directory / f"{name}.tar.gz", "--directory", work, name)
    print(f"./{name}.tar.gz")


if __name__ == "__main__":
    main()
