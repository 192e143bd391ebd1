"""What the Python bots share: their settings, their book, and the loop that reads commands."""

import asyncio
import json
import sys

SETTINGS = json.loads(sys.argv[1])


def empty_book():
    return {"position": 0, "wallet": 0, "mark": 0, "syncs": 0, "updates": 0, "errors": []}


async def resync(book, fetch):
    """`fetch` returns the wallet and the position. A snapshot must not overwrite a newer event, so it is then fetched again."""
    updates = None
    while updates != book["updates"]:
        updates = book["updates"]
        wallet, position = await fetch()
    book.update(wallet=wallet, position=position, syncs=book["syncs"] + 1)


async def serve(bot):
    """Calls the bot's method for each command, until stdin is closed."""
    commands = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(commands), sys.stdin)
    while command := (await commands.readline()).decode().strip():
        if command != "book":
            await getattr(bot, command)()
        print(json.dumps(bot.book, default=str), flush=True)
