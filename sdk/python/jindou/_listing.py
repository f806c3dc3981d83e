from collections.abc import AsyncIterator

from ._arguments import checked
from ._encoding import Json
from ._transport import Nodes

PAGE_SIZE = 1000


async def list_ids(nodes: Nodes, path: str, field: str, prefix: str) -> AsyncIterator[str]:
    # Only "" lists all. A missing value must not, because the caller may erase what it gets.
    body: Json = {"prefix": prefix if prefix == "" else checked("prefix", prefix),
                  "limit": PAGE_SIZE}
    while True:
        page = await nodes.read(path, body)
        for one in page[field]:
            yield one
        if "next" not in page:
            return
        body["after"] = page["next"]
