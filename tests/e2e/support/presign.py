"""Presigns S3 requests with botocore.

Reads a JSON array of requests from stdin, and prints the array of their URLs.
"""
import json
import sys

from botocore.auth import S3SigV4QueryAuth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials


class SignerWithTime(S3SigV4QueryAuth):
    """Signs for the time in the context of the request."""

    def _modify_request_before_signing(self, request):
        request.context["timestamp"] = request.context["wanted_time"]
        super()._modify_request_before_signing(request)


def presign(x):
    request = AWSRequest(x["method"], x["url"], x["headers"],
                         params=x["query"])
    request.context["wanted_time"] = x["time"]
    request.url, request.params = request.prepare().url, {}
    SignerWithTime(Credentials(x["id"], x["secret"]), "s3", x["region"],
                   x["life"]).add_auth(request)
    return request.url


json.dump([presign(x) for x in json.load(sys.stdin.buffer)], sys.stdout)
