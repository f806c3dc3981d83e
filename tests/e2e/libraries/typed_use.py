"""mypy checks this use of the library. It also reports each `ignore` that hides no error."""
from jindou import AsyncJindou, Group, Jindou
from jindou.testing import start_node


def blocking(chat: Jindou) -> list[str]:
    with chat.stream(group="team") as answer:
        answer.write("hi")
        answer.step("search", title="Searching", state="ended")  # type: ignore[arg-type]
    chat.groups.set("team", member=["ann"])  # type: ignore[call-arg]
    chat.send(group="team", text=7)  # type: ignore[arg-type]
    return [chat.send(group="team", text="hi"), *(x.text for x in chat.history(group="team"))]


async def with_asyncio(chat: AsyncJindou) -> tuple[Group | None, list[int]]:
    async with chat.stream(group="team") as answer:
        await answer.write("hi")
    chat.users.ban("ann")  # type: ignore[unused-coroutine]
    return await chat.groups.get("team"), [x.seq async for x in chat.history(group="team")]


async def with_a_card(chat: AsyncJindou) -> None:
    card = await chat.send(group="team", text="Refund?", buttons=[{"id": "yes", "label": "Yes"}])
    await chat.pin(7, group="team")  # type: ignore[arg-type]
    async for message in chat.thread(card, group="team"):
        if (choice := await chat.choice(message)) and choice.first:
            await chat.edit(choice.card, text=choice.button.label, buttons=[])


async def with_a_throw_away_node() -> list[str]:
    with start_node(flags=["--client-api.closed-on=true"]) as node:
        node.chat.groups.set("team", frozen="yes")  # type: ignore[arg-type]
        return [*node.chat.users.list("a"), *[x async for x in node.async_chat.groups.list("a")]]
