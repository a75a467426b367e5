"""Client and proof verifier for an abad cluster."""

from ._client import Client, Receipt
from ._config import cluster_key
from ._entry import Policy, Signer
from ._errors import Error, ProofError, Refused, Unavailable, Unknown
from ._keys import verify_attestation, verify_beacon, verify_decision, verify_eras
from ._log import Value
from ._pages import Entry, ProvedTopic, verify_topic
from ._topic import Topic, TopicReceipt
from ._value import ProvedValue, verify_value

__all__ = [
    "Client",
    "Entry",
    "Error",
    "Policy",
    "ProofError",
    "ProvedTopic",
    "ProvedValue",
    "Receipt",
    "Refused",
    "Signer",
    "Topic",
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
