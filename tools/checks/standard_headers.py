#!/usr/bin/env python3
"""Checks that each file includes the standard headers that it needs, directly or through one of our headers. The compiler would not notice a
missing include, because these headers are precompiled for all files (cmake/precompiled.cmake)."""

import os
import re
import sys

from common import finish, includes, read, walk, without_comments

NAMES = {
    "algorithm": r"sort|stable_sort|find|find_if|any_of|all_of|none_of|count_if|min|max|minmax|clamp|copy|copy_n|fill|fill_n|equal|lower_bound"
                 r"|upper_bound|binary_search|transform|remove_if|reverse|rotate|unique|max_element|min_element|ranges::\w+",
    "array": r"array|to_array",
    "atomic": r"atomic\w*|memory_order\w*",
    "chrono": r"chrono",
    "cstring": r"mem(?:cpy|move|set|cmp|chr)|str(?:len|cmp|ncmp|error)",
    "expected": r"expected|unexpected",
    "functional": r"function|move_only_function|hash|invoke|greater|less|plus",
    "map": r"map|multimap",
    "memory": r"unique_ptr|shared_ptr|weak_ptr|make_unique|make_shared",
    "mutex": r"mutex|lock_guard|unique_lock|scoped_lock|once_flag|call_once",
    "optional": r"optional|nullopt",
    "span": r"span|as_bytes|as_writable_bytes",
    "string": r"string|to_string|stoi|stoul|stoull|getline",
    "string_view": r"string_view",
    "thread": r"thread|jthread|this_thread",
    "utility": r"move|forward|exchange|swap|pair|make_pair|to_underlying|index_sequence",
    "vector": r"vector",
}
USES = {header: re.compile(rf"\bstd::(?:{names})\b") for header, names in NAMES.items()}
# The release archive's fmt needs these, although the older version in CI does not.
USES["fmt/format.h"] = re.compile(r"\bfmt::(?:v?format|format_to|to_string)\b")
USES["fmt/ranges.h"] = re.compile(r"\bfmt::join\b")
# Headers that another header provides, according to the standard or to a library that we use.
PROVIDES = {
    "string": {"string_view"}, "thread": {"chrono"}, "condition_variable": {"mutex", "chrono"}, "sstream": {"string"}, "filesystem": {"string", "chrono"},
    "gtest/gtest.h": {"string", "vector", "memory", "utility"}, "fmt/format.h": {"string", "string_view"},
    "fmt/chrono.h": {"fmt/format.h"}, "fmt/ranges.h": {"fmt/format.h"},
}
FOLDERS = ("", "src", "include")


class Headers:
    """The standard headers that a file includes, directly or through our headers."""

    def __init__(self, root):
        self.root, self.known = root, {}

    def of(self, path):
        if path in self.known:
            return self.known[path]
        self.known[path] = found = set()
        for _, name, _ in includes(without_comments(read(self.root, path))):
            ours = [os.path.normpath(os.path.join(folder, name)) for folder in (*FOLDERS, os.path.dirname(path))]
            ours = [candidate for candidate in ours if os.path.isfile(os.path.join(self.root, candidate))]
            found |= self.of(ours[0]) if ours else {name} | PROVIDES.get(name, set())
        return found


def check(root):
    headers, findings = Headers(root), []
    files = [path for path in walk(root, "src", "include", "bench", "testing") if path.endswith((".h", ".cc"))]
    for path in files:
        text = without_comments(read(root, path))
        for header, uses in USES.items():
            use = uses.search(text)
            if use and header not in headers.of(path):
                findings.append(f"{path}:{text.count(chr(10), 0, use.start()) + 1}: {use[0]} needs #include <{header}>")
    return findings, len(files)


if __name__ == "__main__":
    finish("standard-headers", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
