"""Additional checks that schemathesis runs on each response."""
import os
import re
import time
import urllib.request

import requests
import schemathesis

# These errors are found when a command is applied, so the rejected command is
# already in the Raft log.
REFUSED_BY_RULE = re.compile("stream closed|256 event keys|offset does not match"
                             "|not a group from /channel/create|not in the user's list"
                             "|reserved for the notes of a ticket")

# The command of these calls checks the state of the group and of its members,
# because a check before the command could be out of date when it is applied.
GROUP_CALLS = ("/channel/role", "/channel/silence", "/channel/settings",
               "/channel/invite_add", "/channel/request_answer")
REFUSED_BY_GROUP = re.compile("the group is disbanded|not a member of the group"
                              "|role does not allow|the owner keeps the role"
                              "|only a group that exists (can be frozen|has links)"
                              "|at most 20 links|no request of this user waits")

# A forward counts toward the user's daily uploads before the target stores it.
REFUSED_AFTER_QUOTA = ("/file/forward", "an id or a text is too long")

direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
grown = {}


def entries():
    """Returns the number of Raft log entries. Every state change adds one."""
    with direct.open(os.environ["JINDOU_METRICS"], timeout=10) as page:
        text = page.read().decode()
    return float(re.search(r"^jindou_entries_appended_total (\S+)", text, re.M)[1])


@schemathesis.hook
def before_call(ctx, case, kwargs):
    # A random channel gets status 403, and never reaches the handler.
    if (os.environ["JINDOU_API"] == "client" and isinstance(case.body, dict)
            and isinstance(case.body.get("channel_id"), str) and len(grown) % 2 == 0):
        case.body.update(channel_id="team", channel_type=2)
    grown[case.id] = -entries()


@schemathesis.hook
def after_call(ctx, case, response):
    grown[case.id] += entries()


def writes_again(response):
    """Returns whether each repetition of a request writes.

    The node also writes log entries in the background, for example after an erasure.
    """
    with requests.Session() as session:
        session.trust_env = False
        for _ in range(20):
            before = entries()
            session.send(response.request, timeout=10)
            if entries() == before:
                return False
            time.sleep(0.1)
    return True


@schemathesis.check
def refusal_is_clean(ctx, response, case):
    if response.status_code < 400:
        return
    # As in v2, internal errors and timeouts also have status 400.
    assert not re.search('"(internal error|unknown|lost)"', response.text), response.text
    if case.path == REFUSED_AFTER_QUOTA[0] and REFUSED_AFTER_QUOTA[1] in response.text:
        return
    if case.path in GROUP_CALLS and REFUSED_BY_GROUP.search(response.text):
        return
    if grown[case.id] != 0 and not REFUSED_BY_RULE.search(response.text):
        assert not writes_again(response), "a refused request has written to the log"
