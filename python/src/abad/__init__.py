"""Client and proof verifier for an abad cluster."""

from ._client import Client, Receipt
from ._config import cluster_key
from ._coverage import ProvedTopic, verify_topic
from ._entry import Policy
from ._errors import Error, ProofError, Refused, Unavailable, Unknown
from ._keys import verify_attestation, verify_beacon, verify_decision, verify_eras
from ._listing import ListedTopic
from ._log import Value
from ._pages import Entry
from ._range import Range
from ._signer import Signer
from ._topic import Topic, TopicPolicy, TopicReceipt
from ._value import ProvedValue, verify_value

__version__ = "0.4.1"

__all__ = [
    "Client",
    "Entry",
    "Error",
    "ListedTopic",
    "Policy",
    "ProofError",
    "ProvedTopic",
    "ProvedValue",
    "Range",
    "Receipt",
    "Refused",
    "Signer",
    "Topic",
    "TopicPolicy",
    "TopicReceipt",
    "Unavailable",
    "Unknown",
    "Value",
    "cluster_key",
    "verify_attestation",
    "verify_beacon",
    "verify_decision",
    "verify_eras",
    "verify_topic",
    "verify_value",
]
