"""Controls a node or a cluster of jindou from a back end."""
from ._client import AsyncJindou, Jindou
from ._errors import JindouError, Outcome, WebhookError
from ._groups import Group
from ._messages import Message
from ._modes import Async, Sync
from ._profiles import Profile
from ._stream import Stream
from ._users import ErasureState
from ._webhooks import Reminder, UnreadChat, UnreadMessage, WebhookEvent

__all__ = [
    "Async", "AsyncJindou", "ErasureState", "Group", "Jindou", "JindouError", "Message", "Outcome",
    "Profile", "Reminder", "Stream", "Sync", "UnreadChat", "UnreadMessage", "WebhookError",
    "WebhookEvent",
]
