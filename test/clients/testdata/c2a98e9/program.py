# Written for release 0.4.0. It must keep working as it is.
from abad import Client, Refused, Signer, cluster_key, verify_topic, verify_value

key, owner, writer = cluster_key("cluster.toml"), Signer.load("owner"), Signer.generate()
names = {owner.public_key: "owner", writer.public_key: "writer"}

with Client(cluster="cluster.toml", timeout=120) as client:
    receipt = client.submit("hello", id="greeting")
    assert client.submit(b"hello", id="greeting").position == receipt.position
    assert client.status()["height"] >= receipt.block
    print("get", client.get(receipt.id, fresh=True).value.decode())
    for value in client.log(start=receipt.position):
        print("log", value.value.decode())
    print("proved", verify_value(key, client.prove(receipt.id)).value.decode())

    orders = client.topic("orders")
    print("appended", orders.append("placed", owner, if_count=0, id="order-77").number)
    for signer, count in (owner, 0), (writer, 1):
        try:
            orders.append("refused", signer, if_count=count)
        except Refused as error:
            print("refused", error.status, error.code)
    orders.set_writers([writer.public_key], owner)
    print("appended", orders.append("shipped", writer).number)
    print("last", orders.last(fresh=True).value.decode())
    for entry in orders.entries(start=1):
        print("entry", entry.number, names[entry.writer], "(pruned)" if entry.pruned else entry.value.decode())
    assert client.topic("absent").last() is None
    proved = verify_topic(key, orders.prove())
    print("proved", proved.topic, proved.count, "complete" if proved.complete else "in part")
