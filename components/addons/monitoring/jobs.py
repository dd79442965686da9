"""pods.py for a site with scheduled jobs: it also tells Prometheus which have failed, and when each is due.

Argument: the file of pods.py, with "jobs": [{"namespace": ..., "name": ..., "schedule": see schedule.ts}, ...].
"""
import json
import sys
from datetime import datetime, timedelta
from http.client import HTTPException
from http.server import ThreadingHTTPServer
from socket import AF_INET, AF_INET6

import pods


def next_run(schedule, after):
    """The inventory's validation has refused schedules that have none."""
    day = after.replace(hour=0, minute=0, second=0)
    while True:
        matches = (day.day in schedule["days"], day.isoweekday() % 7 in schedule["weekdays"])
        if day.month in schedule["months"] and (any if schedule["eitherDay"] else all)(matches):
            for time in (day.replace(hour=h, minute=m) for h in schedule["hours"] for m in schedule["minutes"]):
                if time > after:
                    return time
        day += timedelta(days=1)


def outcome(run):
    """Whether a run has failed; None while it has not ended."""
    conditions = [c["type"] for c in run["status"].get("conditions", []) if c["status"] == "True"]
    return True if "Failed" in conditions else False if "Complete" in conditions else None


def lines(job, cronjobs, runs):
    """Nothing for a job that is not installed yet."""
    def named(item, names):
        return item["metadata"]["namespace"] == job["namespace"] and job["name"] in names

    cronjob = next((c for c in cronjobs if named(c, [c["metadata"]["name"]])), None)
    if cronjob is None:
        return ""
    own = [r for r in runs if named(r, [owner["name"] for owner in r["metadata"].get("ownerReferences", [])])]
    ended = sorted((r["metadata"]["creationTimestamp"], outcome(r)) for r in own if outcome(r) is not None)
    last = cronjob["status"].get("lastScheduleTime", cronjob["metadata"]["creationTimestamp"])
    due = next_run(job["schedule"], datetime.strptime(last, "%Y-%m-%dT%H:%M:%S%z"))
    labels = '{namespace="%(namespace)s",cronjob="%(name)s"}' % job
    failed = bool(ended) and ended[-1][1]
    return "croft_job_failed%s %d\ncroft_job_due_seconds%s %d\n" % (labels, failed, labels, due.timestamp())


class Metrics(pods.Metrics):
    def do_GET(self):
        reasons = []
        for server in settings["servers"]:
            try:
                of_pods = pods.metrics_of(server)
                cronjobs, runs = (pods.items_of(server, "/apis/batch/v1/" + kind) for kind in ("cronjobs", "jobs"))
            except (OSError, HTTPException, ValueError) as error:
                reasons.append("%s lists no pods or jobs: %r\n" % (server, error))
            else:
                of_jobs = [lines(job, cronjobs, runs) for job in settings["jobs"]]
                return self.answer(200, "".join([of_pods, *of_jobs]))
        sys.stderr.writelines(reasons)
        return self.answer(503, "".join(reasons))


if __name__ == "__main__":
    with open(sys.argv[1]) as text:
        settings = pods.settings = json.load(text)
    ThreadingHTTPServer.address_family = AF_INET6 if ":" in settings["address"] else AF_INET
    ThreadingHTTPServer((settings["address"], settings["port"]), Metrics).serve_forever()
