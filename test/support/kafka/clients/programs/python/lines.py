"""The line protocol in ../README.md."""

import sys

BROKERS, CLIENT_ID, FEATURE = sys.argv[1:]


def _bytes_of(text):
    return None if text == "-" else bytes.fromhex(text)


def _text_of(data):
    return "-" if data is None else data.hex()


def parse(word):
    """The partition, key, value and headers of a record."""
    partition, key, value, headers = word.split(":")
    pairs = [header.split("=") for header in headers.split(",") if header]
    return int(partition), _bytes_of(key), _bytes_of(value), [(name, _bytes_of(text)) for name, text in pairs]


def tell(*words):
    sys.stdout.write(" ".join(" ".join(map(str, words)).split()) + "\n")
    sys.stdout.flush()


def show(offset, partition, key, value, headers):
    """Prints a record, and tells whether to commit after it."""
    texts = ",".join(f"{name}={_text_of(data)}" for name, data in headers)
    tell("record", offset, f"{partition}:{_text_of(key)}:{_text_of(value)}:{texts}")
    return "commit" in dict(headers)


def answer(call):
    """Answers each command with the results of `call(name, arguments)`, until the input ends."""
    for line in sys.stdin:
        name, *arguments = line.split()
        try:
            tell("ok", *(call(name.replace("-", "_"), arguments) or []))
        except Exception as error:
            tell("failed", repr(error))
