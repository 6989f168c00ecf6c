"""Uses two nodes of a group through kazoo, and prints what it sees. OtherClientsTest checks the output."""
import queue
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_digest_acl

TIMEOUT_SECONDS = 120


def connect(address):
    client = KazooClient(hosts=address, timeout=40)
    client.start(TIMEOUT_SECONDS)
    return client


writer, reader = connect(sys.argv[1]), connect(sys.argv[2])

writer.create("/kazoo/shop", b"open", makepath=True)
events = queue.Queue()
reader.sync("/kazoo")
data, stat = reader.get("/kazoo/shop", watch=events.put)
print("read:", data.decode(), stat.version)

transaction = writer.transaction()
transaction.set_data("/kazoo/shop", b"closed", version=0)
transaction.create("/kazoo/shop/order-", sequence=True)
transaction.commit()
event = events.get(timeout=TIMEOUT_SECONDS)
print("watch:", event.type, event.path)

transaction = writer.transaction()
transaction.create("/kazoo/shop/never")
transaction.check("/kazoo/shop", 0)
print("failed transaction:", *(type(result).__name__ for result in transaction.commit()))
print("children:", *writer.get_children("/kazoo/shop"))

writer.add_auth("digest", "clerk:secret")
writer.create("/kazoo/safe", acl=[make_digest_acl("clerk", "secret", all=True)])
writer.get("/kazoo/safe")
reader.sync("/kazoo")
try:
    reader.get("/kazoo/safe")
except NoAuthError as refusal:
    print("without a login:", type(refusal).__name__)

counter = writer.Counter("/kazoo/counter")
counter += 2
writer.Lock("/kazoo/lock").acquire()
lock = reader.Lock("/kazoo/lock")
print("second holder:", lock.acquire(blocking=False))
writer.stop()
print("after the holder's session:", lock.acquire(timeout=TIMEOUT_SECONDS))

counter = reader.Counter("/kazoo/counter")
counter += 3
print("counter:", counter.value)
reader.stop()
