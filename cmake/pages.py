"""Writes the files of the built web UI as C++ (src/node/services/page_file.h): pages.py DIST OUTPUT.

If DIST does not exist, the program has no web UI and says so at /."""

import gzip
import pathlib
import sys

TYPES = {
    ".html": "text/html; charset=utf-8",
    ".js": "text/javascript; charset=utf-8",
    ".css": "text/css; charset=utf-8",
    ".svg": "image/svg+xml",
    ".txt": "text/plain; charset=utf-8",
}
BYTES_IN_A_LINE = 64


def literal(content):
    """Returns a string literal of any length, split into lines that the compiler concatenates."""
    lines = [content[at:at + BYTES_IN_A_LINE] for at in range(0, len(content), BYTES_IN_A_LINE)]
    text = "\n".join('    "' + "".join(f"\\{byte:03o}" for byte in line) + '"' for line in lines)
    return f"std::string_view(\n{text},\n    {len(content)})"


def entry(dist, file):
    name = file.relative_to(dist).as_posix()
    content = file.read_bytes()
    packed = gzip.compress(content, mtime=0)
    path = "/" + {"index.html": ""}.get(name, name.removesuffix(".html"))
    return f'{{"{path}", "{TYPES[file.suffix]}",\n{literal(content)},\n{literal(packed)}}}'


def main(dist, output):
    files = sorted(path for path in dist.rglob("*") if path.is_file())
    entries = ",\n".join(entry(dist, file) for file in files)
    output.write_text(
        '#include "node/services/page_file.h"\n\n#include <array>\n\n'
        "// The literals are as long as the files; the standard only promises 65,536 characters.\n"
        '#pragma GCC diagnostic ignored "-Woverlength-strings"\n\n'
        "namespace lockstep {\n\n"
        "std::span<const PageFile> BuiltPageFiles() {\n"
        f"  static constexpr std::array<PageFile, {len(files)}> kFiles = {{{{{entries}}}}};\n"
        "  return kFiles;\n}\n\n}  // namespace lockstep\n")


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]))
