"""Controls a node or a cluster of jindou from a back end."""
from ._client import AsyncJindou, Jindou
from ._errors import JindouError, Outcome, StoppedError, WebhookError
from ._groups import Group
from ._invites import Invite, InvitePreview, InviteState
from ._messages import Message
from ._modes import Async, Sync
from ._polls import PollResult, PollTotals
from ._profiles import Profile
from ._replies import Choice, PressedButton
from ._steps import Step, StepState
from ._stream import Stream
from ._users import ErasureState
from ._webhooks import FinishedStream, Reminder, UnreadChat, UnreadMessage, WebhookEvent

# The aliases among these are no `type` statements, which would hide their values from `get_args`.
__all__ = [
    "Async", "AsyncJindou", "Choice", "ErasureState", "FinishedStream", "Group", "Invite",
    "InvitePreview", "InviteState", "Jindou", "JindouError", "Message", "PollResult", "PollTotals",
    "Outcome", "PressedButton", "Profile", "Reminder", "Step", "StepState", "StoppedError",
    "Stream", "Sync", "UnreadChat", "UnreadMessage", "WebhookError", "WebhookEvent",
]
