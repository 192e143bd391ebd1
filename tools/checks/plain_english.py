#!/usr/bin/env python3
"""Checks comments, messages and documents for phrases that are not plain English.

plain_english.py             the whole checkout
plain_english.py src/foo …   only these files and folders
"""

import io
import os
import re
import sys
import tokenize

from common import finish, read, walk

# (pattern, what to write instead). A space matches any whitespace, so a phrase may span a line break.
# Add a phrase only if good text never needs it.
PHRASES = [
    (r"whoever", "name the actor: the caller, the client, the process that …"),
    (r"(?-i:Who) (?!leads|may)[a-z]+(?![^.:]*\?)", "name the actor: the caller, the client, the node that …"),
    (r"(?:for|from|only|than|but|by|until) who", "name the actor: for a caller that …"),
    (r"(?:is|are|was|were|be|been|being) told", "is notified, is informed, receives; 'cannot be told' is 'is unknown'"),
    (r"told (?:of|about|by)", "notified of, informed of, reported by"),
    (r"dear(?:er|est|ly)?", "expensive, slow"),
    (r"he|him|his|himself", "it, its; or name the actor: the client, the user (they)"),
    (r"nobody's", "unknown, invalid; or say what owns it"),
    (r"for good(?! reasons?)", "permanently"),
    (r"(?<!-)anew", "again; 'made anew' is 'created again' or 'replaced'"),
    (r"(?:its|their) own accord", "by itself, on its own"),
    (r"(?:what|who|that|which|it|this) is no (?!longer|more|less|better|worse|way|reason|need)\w+", "is not a …; 'what is no name' is 'an invalid name'"),
    (r"for want of", "because there is no …"),
    (r"what is waited for", "name it"),
    (r"ahead of need", "before it is needed"),
    (r"in the same breath", "at the same time, in the same entry"),
]
_PHRASES = [(re.compile(r"(?<![\w'-])(?:" + p.replace(" ", r"\s+") + r")(?![\w'-])", re.IGNORECASE), instead) for p, instead in PHRASES]

# Readers of a header expect these labels at the start of a line.
_PHRASES.append((re.compile(r"(?<=[^\s\0])[ \t]+(?:Threads|Lifetime):(?=\s)"), "begin a line with it"))

_C = re.compile(
    r"""//[^\n]*|/\*.*?\*/|R"(?P<d>[^(\s]*)\(.*?\)(?P=d)"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])*'|`[^`]*`""", re.DOTALL)
_SHELL = re.compile(r"""(?<![^\s])\#[^\n]*|"(?:\\.|[^"\\])*"|'[^'\n]*'""", re.DOTALL)
_PAGE = re.compile(r"^( *)```.*?^\1```|`[^`\n]*`|<[^>\n]*>|\]\([^)\n]*\)", re.DOTALL | re.MULTILINE)
C_LIKE = (".h", ".cc", ".java", ".ts", ".tsx", ".js", ".mjs", ".css")
SHELL_LIKE = (".sh", ".toml", ".cmake", ".yml", ".yaml", ".service", ".cfg", "/dev", "/run", "CMakeLists.txt")
PAGES = (".md", ".html")


def _blank(piece):
    """Replaces each line of code with a marker that no phrase can match across. Line numbers are preserved."""
    return re.sub(r"[^\n]*\S[^\n]*", "\0", piece)


def _kept(text, pieces):
    """Returns `text` with everything but `pieces` (start, end) blanked. Comment markers become whitespace, so a sentence can span lines."""
    out, at = [], 0
    for start, end in pieces:
        out.append(_blank(text[at:start]))
        out.append(re.sub(r"^[ \t]*(//+|/\*+|\*(?!/)|#+)", " ", text[start:end], flags=re.MULTILINE))
        at = end
    return "".join(out) + _blank(text[at:])


def prose(path, text):
    """Returns the prose of a file with its line numbers intact, or None if this type of file has no prose."""
    if path.endswith(C_LIKE):
        return _kept(text, [m.span() for m in _C.finditer(text)])
    if path.endswith(".py"):
        starts = [0]
        for line in text.splitlines(keepends=True):
            starts.append(starts[-1] + len(line))
        tokens = tokenize.generate_tokens(io.StringIO(text).readline)
        return _kept(text, [(starts[t.start[0] - 1] + t.start[1], starts[t.end[0] - 1] + t.end[1])
                            for t in tokens if t.type in (tokenize.COMMENT, tokenize.STRING)])
    if ("/" + path).endswith(SHELL_LIKE):
        return _kept(text, [m.span() for m in _SHELL.finditer(text)])
    if path.endswith(PAGES):
        return _PAGE.sub(lambda m: _blank(m[0]), text)
    return None


# These files must contain the phrases.
EXEMPT_FILES = ("tools/checks/plain_english.py", "tools/checks/planted_test.py")


def check(root, tops):
    findings, checked = [], 0
    for path in walk(root, *tops):
        if path in EXEMPT_FILES:
            continue
        text = prose(path, read(root, path))
        if text is None:
            continue
        checked += 1
        found = [(m.start(), m[0], instead) for pattern, instead in _PHRASES for m in pattern.finditer(text)]
        findings += [f"{path}:{text.count(chr(10), 0, at) + 1}: \"{' '.join(phrase.split())}\": {instead}"
                     for at, phrase, instead in sorted(found)]
    return findings, checked


if __name__ == "__main__":
    wanted = [os.path.relpath(a) for a in sys.argv[1:]]
    finish("plain-english", *check(".", wanted))
