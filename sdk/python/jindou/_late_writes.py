"""A node that hangs can still carry out a request after its caller has given up. See ADR 16."""

# A node writes for at most 5 seconds after the arrival, by a clock that can be 10 % slow.
WRITE_SECONDS = 6
WRITE_SECONDS_PER_PART = 1.1
PART_BYTES = 16 * 1024

# These calls take a body, but only read or add messages. So a late one undoes nothing.
# `make docs` generates the list from `x-harmless-if-late` in openapi.json.
HARMLESS = """
  /channel/bars /channel/describe /channel/erase_status /channel/get /channel/invites
  /channel/list /channel/members /channel/messagesync /channel/messagesyncbatch
  /channel/messageupdates /channel/notes /channel/observers /channel/receipts
  /channel/subscribers /conversation/channels /conversation/counts /conversation/drafts
  /conversation/list /conversation/page /conversation/search /conversation/sync
  /conversation/syncByChannels /conversation/unread /features /file/limits /file/link
  /import/state /invite/preview /message /message/choice /message/eventsync
  /message/extra/sync /message/pins /message/send /message/sendbatch /message/thread
  /messages /plugins/wk.plugin.search/usersearch /poll/close /poll/voters /push/info
  /reaction/list /reaction/sync /report/get /report/list /retention/get /route/batch
  /settle /user/blocked_groups /user/blocks /user/erase_status /user/export /user/list
  /user/onlinestatus /user/presence""".split()


def late_seconds_of(size: int) -> float:
    """Returns how long an attempt with a body of `size` bytes can still write after it has failed.

    Its start does not count, because a busy process or a slow connection can send the request much
    later.
    """
    return WRITE_SECONDS + WRITE_SECONDS_PER_PART * (size // PART_BYTES)


def is_harmless_if_late(path: str) -> bool:
    return path.split("?")[0] in HARMLESS
