from dataclasses import replace

from croft_lifecycle import scaling
from croft_lifecycle.errors import Failure
from support import ClusterTest, cron_job, item, run_pod, workload


def mounting(claim: str) -> list[object]:
    return [{"name": claim, "persistentVolumeClaim": {"claimName": claim}}]


class ScalingTest(ClusterTest):
    def stop(self) -> None:
        scaling.stop_for_command(self.release, self.lease, ["data"])

    def start(self) -> None:
        scaling.start(self.release, self.lease, [scaling.COMMAND])

    # Broken by: noting the 0 that a second stop finds.
    def test_a_stop_waits_for_the_pods_and_only_what_ran_starts_again(self) -> None:
        self.kubectl.add(
            workload("db", 2),
            workload("off", 0),
            workload("x", 1, release="wikis"),
            item("Pod", "db", labels={"app": "db"}),
        )
        self.on_sleep.side_effect = lambda: self.kubectl.objects.pop("pod/db")
        self.stop()
        self.stop()
        self.assertEqual((self.states(), self.now), (["0 2 command", "0", "1"], 0.2))
        self.start()
        self.assertEqual(self.states(), ["2", "0", "1"])

    def test_nothing_unattended_starts_what_a_command_has_stopped(self) -> None:
        self.kubectl.add(workload("db", 2), cron_job("tidy"))
        self.stop()
        scaling.start(self.release, self.lease, scaling.UNATTENDED)
        self.assertEqual(self.states(), ["0 2 command", "True command"])

    def test_jobs_end_first_and_resume_last_also_those_of_a_chart_and_paused_ones_stay(self) -> None:
        db, seen = workload("db", 2), []
        self.kubectl.add(
            db,
            cron_job("tidy"),
            cron_job("paused", True),
            cron_job("chart", is_of_chart=True),
            run_pod("run", "running"),
        )

        def go_on() -> None:
            seen.append(self.states())
            if not self.kubectl.objects.pop("pod/run", None):
                db["status"]["readyReplicas"] = 2

        self.on_sleep.side_effect = go_on
        self.stop()
        self.start()
        self.assertEqual(seen, [["2", "True command", "True", "True command"]] * 2)
        self.assertEqual(self.states(), ["2", "False", "True", "False"])

    def test_a_stop_waits_for_the_run_of_a_charts_cron_job_but_not_for_others(self) -> None:
        for name, owner in (("own", "chart"), ("other", "foreign")):
            job = item("Job", name, "", status={"startTime": "then"})
            job["metadata"]["ownerReferences"] = [{"kind": "CronJob", "name": owner}]
            self.kubectl.add(job, item("Pod", name, "", {"job-name": name}))
        self.kubectl.add(cron_job("chart", is_of_chart=True))
        self.on_sleep.side_effect = lambda: self.kubectl.objects.pop("pod/own")
        self.stop()
        self.assertEqual(self.now, 1)

    def test_a_run_that_cannot_start_is_made_to_fail_and_one_that_runs_is_not(self) -> None:
        jobs = [item("Job", name, status={"startTime": "then"}) for name in ("busy", "stuck")]
        self.kubectl.add(cron_job("tidy"), *jobs, run_pod("busy", "running"), run_pod("stuck", "waiting"))
        self.assertRaisesRegex(Failure, "the run busy .* `npx croft kubectl -- -n web delete job/busy`", self.stop)
        self.assertEqual([job["spec"] for job in jobs], [{}, {"activeDeadlineSeconds": 1}])

    def test_a_foreign_pod_on_a_volume_fails_the_stop_unless_its_node_is_offline(self) -> None:
        self.kubectl.add(item("Pod", "debug", spec={"nodeName": "lost", "volumes": mounting("data")}))
        self.assertRaisesRegex(Failure, "in use by a pod that did not stop with it: debug", self.stop)
        self.release = replace(self.release, offline_nodes=["lost"])
        self.stop()

    def test_a_stateful_set_has_the_claims_that_it_selects_and_its_templates_are_no_deleted_claims(self) -> None:
        db = workload("db", 1, "StatefulSet", volumes=mounting("data") + mounting("gone"))
        rule = {"key": "app", "operator": "In", "values": ["db"]}
        db["spec"].update(selector={"matchExpressions": [rule]}, volumeClaimTemplates=[{"metadata": {"name": "data"}}])
        self.kubectl.add(
            db, *(item("PersistentVolumeClaim", f"data-{app}-0", "", {"app": app}) for app in ("db", "other"))
        )
        self.assertEqual((self.release.volumes(), self.release.deleted_claims()), ({"data-db-0": None}, ["gone"]))
