from croft_lifecycle.errors import Failure, LeaseLost
from croft_lifecycle.kubectl import Object
from croft_lifecycle.restart import restart
from support import ClusterTest, cron_job, item, run_pod, workload


def daemon_pod(name: str, owner: str, ready: bool = True) -> Object:
    pod = item("Pod", name, status={"conditions": [{"type": "Ready", "status": str(ready)}]})
    pod["metadata"]["ownerReferences"] = [{"kind": "DaemonSet", "name": owner}]
    return pod


class RestartTest(ClusterTest):
    def restart(self) -> bool:
        return restart(self.release, self.lease, 300)

    def test_new_pods_start_after_the_old_have_ended_and_jobs_and_other_releases_are_left_alone(self) -> None:
        self.kubectl.add(workload("db", 2), workload("off", 0), workload("x", 1, release="other"), cron_job("tidy"))
        self.kubectl.add(item("Pod", "db", labels={"app": "db"}), run_pod("run", "running"))
        seen = []

        def end_pod() -> None:
            seen.append(self.states())
            del self.kubectl.objects["pod/db"]

        self.on_sleep.side_effect = end_pod
        self.assertTrue(self.restart())
        self.assertEqual([*seen, self.states()], [["0 2 restart", "0", "1", "False"], ["2", "0", "1", "False"]])

    def test_a_pod_that_does_not_end_does_not_leave_the_release_stopped(self) -> None:
        self.kubectl.add(workload("db", 2), item("Pod", "db", labels={"app": "db"}))
        self.assertRaisesRegex(Failure, "have not ended within 150 s: db", self.restart)
        self.assertEqual(self.states(), ["2"])

    def test_a_stopped_release_has_nothing_to_restart(self) -> None:
        self.kubectl.add(workload("off", 0), cron_job("tidy"))
        self.assertFalse(self.restart())

    def test_nothing_is_stopped_without_the_lease(self) -> None:
        self.kubectl.add(workload("db", 2))
        self.lease.free()
        self.assertRaises(LeaseLost, self.restart)
        self.assertEqual(self.states(), ["2"])

    def test_a_release_whose_claim_was_deleted_is_not_stopped(self) -> None:
        volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
        self.kubectl.add(workload("db", 1, volumes=volumes), item("Pod", "db", labels={"app": "db"}))
        self.assertRaisesRegex(Failure, "was not stopped: its PersistentVolumeClaim data", self.restart)

    def test_the_pods_of_its_own_daemon_sets_are_replaced_and_awaited(self) -> None:
        self.kubectl.add(item("DaemonSet", "own"), item("DaemonSet", "foreign", "other"))
        self.kubectl.add(daemon_pod("old", "own"), daemon_pod("kept", "foreign"))
        self.on_sleep.side_effect = lambda: self.kubectl.add(daemon_pod("new", "own", self.now == 3))
        self.assertTrue(self.restart())
        pods = [name for name in self.kubectl.objects if name.startswith("pod/")]
        self.assertEqual((pods, self.now), (["pod/kept", "pod/new"], 3))
        self.assertRaisesRegex(Failure, "0 of 1 new pods ready after 300 s", self.restart)
