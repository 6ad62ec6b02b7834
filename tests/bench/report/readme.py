"""Writes the speed table of the README from the tables on the performance page."""
import pathlib
import re

import page

PAGE = pathlib.Path("docs/performance.md")
README = pathlib.Path("README.md")

# The section, the load whose last row in it is shown, and the workload.
ROWS = [
    ("cluster", "put, 1000 callers", "Three members, 1000 writers: embedded in Concord's leader, or clients of etcd"),
    ("http", "put", "One server, 64 HTTP connections; etcd through its gateway"),
    ("etcd", "`put`", "Three members over etcd's API, {clients} clients, 256-byte values"),
]


def origin(text):
    """The command and the machine of a section."""
    return re.search(r"<sub>(`.*?`).*, (\d+ cores of .*)\.</sub>", text).groups()


def write():
    text = page.read(PAGE, "light")
    peer = re.search(r"\| (etcd \S+) \|", text)[1]
    ours, theirs = re.search(r"^\| put, 16 clients \| (.*?) \| (.*?) \|", text, re.MULTILINE).groups()
    command, machine = origin(text)
    workload = "Three new members over etcd's API, 16 clients, 256-byte values"
    rows, machines = [[workload, command, ours, f"{peer}: {theirs}"]], {machine}
    for name, load, workload in ROWS:
        text = page.read(PAGE, name)
        rates = rf"^\| {re.escape(load)} \| Concord \| (.*?/s).*\n\|  \| (etcd \S+) \| (.*?/s)"
        ours, peer, theirs = re.findall(rates, text, re.MULTILINE)[-1]
        command, machine = origin(text)
        clients = re.search(r"^([\d ]+) clients\.", text, re.MULTILINE)
        rows.append([workload.format(clients=clients and clients[1]), command, ours, f"{peer}: {theirs}"])
        machines.add(machine)
    table = page.table(["Workload", "Command", "Concord's puts", "Compared with"], rows, labels=2)
    page.replace(README, "speed", f"{table}\n\nServers and clients share {'; or '.join(sorted(machines))}.")
