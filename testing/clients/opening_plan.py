"""An independent implementation of an import's plan and of the hash of a one-time code, from docs/operate/import.md and docs/reference/openapi-auth.yaml."""

import hashlib


def digest(text):
    return hashlib.blake2b(text.encode(), digest_size=16).hexdigest()


def leaf(name, rows):
    return digest(f"leaf {name} {rows}")


def node(*children):
    return digest("node " + "".join(sorted(children)))


def code_hash(user, code):
    return hashlib.blake2b(f"{user}:{code.replace('-', '')}".lower().encode(), digest_size=32).hexdigest()[:32]
