from dataclasses import replace

from croft_lifecycle import scaling
from croft_lifecycle.errors import Failure
from croft_lifecycle.kubectl import Object
from croft_lifecycle.release import PROVISIONED_BY, PROVISIONER
from support import ClusterTest, item, workload
from test_scaling import mounting


def claim(name: str, release: str = "", provisioner: str = PROVISIONER) -> Object:
    found = item("PersistentVolumeClaim", name, release, {"app": "db"})
    found["metadata"]["annotations"][PROVISIONED_BY] = provisioner
    return found


class ClaimsTest(ClusterTest):
    def test_a_release_owns_what_it_alone_mounts_unless_that_is_of_another_class(self) -> None:
        self.kubectl.add(workload("app", 1, volumes=mounting("photos") + mounting("nas") + mounting("manual")))
        self.kubectl.add(claim("photos", "files"), claim("nas", "files", ""), claim("manual"), claim("unrelated"))
        self.assertEqual(self.release.claims(), {"photos": ("wiki", [], None), "manual": ("wiki", [], None)})
        self.assertEqual(replace(self.release, name="files").claims()["photos"], ("wiki", ["Deployment/app"], None))

    def test_a_shared_claim_belongs_to_its_creator_or_else_to_the_first_by_name(self) -> None:
        volumes = mounting("films") + mounting("manual")
        other = workload("player", 1, release="media", volumes=volumes)
        self.kubectl.add(workload("app", 1, volumes=volumes), other, claim("films", "wiki"), claim("manual"))
        running = ["Deployment/player"]
        self.assertEqual(self.release.claims(), {"films": ("wiki", running, None), "manual": ("media", running, None)})
        with self.assertRaisesRegex(Failure, "scale Deployment/player --replicas 0"):
            scaling.stop_for_command(self.release, self.lease, ["films"])
        self.assertEqual(self.states(), ["1", "1"])
        other["spec"]["replicas"] = 0
        scaling.stop_for_command(self.release, self.lease, ["films"])

    def test_an_operators_stateful_set_is_neither_stopped_nor_backed_up(self) -> None:
        db = workload("db", 1, "StatefulSet")
        db["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}}]
        self.kubectl.add(db, claim("data-db-0"))
        self.assertEqual(self.release.volumes(), {"data-db-0": None})
        db["metadata"]["ownerReferences"] = [{"kind": "Cluster", "name": "db"}]
        self.assertEqual((self.release.workloads(), self.release.volumes()), ([], {}))
