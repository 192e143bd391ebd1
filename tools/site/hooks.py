"""MkDocs hooks that publish the repository's pages as they are written for GitHub.

The site mirrors the repository's layout, so the same relative links work in both places. It contains the Markdown files in the root,
everything in docs/, and every file that those pages link to, directly or indirectly.
"""

import os
import re
from collections.abc import Iterator
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[2]
# The path of a relative link, without its anchor.
LINK_PATH = re.compile(r"(?<=\]\()(?![a-z]+:)[^)#\s]+")
LIST_MARKER = re.compile(r"(?:[-*]|\d+\.) +")


def resolve(page: Path, link: str) -> Path:
    """Returns the file that a link refers to. As on GitHub, a folder stands for its README."""
    target = (page.parent / link).resolve()
    return target / "README.md" if target.is_dir() else target


def with_linked_files(paths: set[Path]) -> set[Path]:
    """Returns `paths` and all repository files that are reachable from them. MkDocs reports the links that lead nowhere."""
    found, pending = set(paths), list(paths)
    while pending:
        page = pending.pop()
        if page.suffix != ".md":
            continue
        for link in LINK_PATH.findall(page.read_text(encoding="utf-8")):
            target = resolve(page, link)
            if target not in found and target.is_file() and target.is_relative_to(ROOT):
                found.add(target)
                pending.append(target)
    return found


def reindent_lists(markdown: str) -> Iterator[str]:
    """Yields the lines with four spaces per list level, which Python-Markdown requires. GitHub aligns an item's content with its text."""
    columns: list[int] = []  # where the text of each open list item starts
    in_fence = follows_block = False
    for line in markdown.splitlines():
        text = line.lstrip(" ")
        if not text:
            follows_block = bool(columns) and not in_fence
            yield ""
            continue
        indent = len(line) - len(text)
        depth = len(columns)
        while columns and indent < columns[-1]:
            columns.pop()
        extra = indent - (columns[-1] if columns else 0)
        marker = LIST_MARKER.match(text) if extra < 4 and not in_fence else None
        # Python-Markdown needs a blank line before a list, and before an item that follows an indented block.
        if marker and (len(columns) == depth or follows_block or len(columns) < depth - 1):
            yield ""
        yield " " * (4 * len(columns) + extra) + text
        if marker:
            columns.append(indent + marker.end())
            follows_block = False
        if text.startswith("```"):
            in_fence = not in_fence


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Replaces the files of docs/ with the mirrored layout. Only the manual's own pages must appear in the navigation."""
    in_docs = [file for file in files if file.src_dir == config.docs_dir]
    for file in in_docs:
        files.remove(file)
    manual = {*ROOT.glob("*.md"), *(ROOT / "docs" / file.src_uri for file in in_docs)}
    for path in sorted(with_linked_files(manual)):
        inclusion = InclusionLevel.INCLUDED if path in manual else InclusionLevel.NOT_IN_NAV
        files.append(File(path.relative_to(ROOT).as_posix(), str(ROOT), config.site_dir, config.use_directory_urls, inclusion=inclusion))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """Points folder links at their READMEs, and converts list indentation."""
    source = ROOT / page.file.src_uri

    def rewrite(link: re.Match[str]) -> str:
        return os.path.join(link[0], "README.md") if (source.parent / link[0]).is_dir() else link[0]

    return "\n".join(reindent_lists(LINK_PATH.sub(rewrite, markdown)))
