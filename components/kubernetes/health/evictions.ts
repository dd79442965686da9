import {
  additional,
  askedFor,
  type Problem,
  type Survey,
  type Topic,
} from "../../common/health-topic";
import { counted, DAY_SECONDS, duration } from "../../common/units";
import { rows } from "#provider/text";
import type { ClusterObject } from "../live/pods/cluster-objects";
import { clusterObjects, listing } from "./objects";

const evictions = listing(
  "evictions",
  "events -A --field-selector reason=Evicted,source=kubelet",
  "{.source.host}|{.metadata.namespace}/{.involvedObject.name}|{.lastTimestamp}|{.message}",
);

/** An older eviction is not reported. */
const EVICTION_SECONDS = 7 * DAY_SECONDS;

/** The pods that were evicted. */
export const evictionsTopic: Topic = {
  questions: (_site, { roles }) => (roles.includes("control-plane") ? { evictions } : {}),

  evaluate(survey) {
    const pods = clusterObjects(survey)?.filter(({ kind }) => kind === "Pod");
    return additional(pods ? evictionProblems(pods, survey) : []);
  },
};

/**
 * The newest first. A Deployment keeps its evicted pod. Of a StatefulSet's or DaemonSet's only an
 * event is left, for an hour.
 */
function evictionsOf(pods: readonly ClusterObject[], survey: Survey) {
  const [events] = askedFor(survey, "evictions").flatMap(({ facts }) => facts["evictions"] ?? []);
  const ofEvents = rows(events).map((row) => {
    const [node = "", pod = "", time, ...message] = row.split("|");
    return { node, pod, time, message: message.join("|") };
  });
  const ofPods = pods
    .filter(({ status }) => status.reason === "Evicted")
    .map(({ node, namespace, metadata, status: { conditions = [], message = "" } }) => ({
      node,
      pod: `${namespace}/${metadata.name}`,
      // A pod that its node has refused has no conditions.
      time: [
        metadata.creationTimestamp,
        ...conditions.flatMap((condition) => condition.lastTransitionTime ?? []),
      ]
        .sort()
        .at(-1),
      message,
    }));
  return [...ofEvents, ...ofPods]
    .map((failure) => ({
      ...failure,
      age: (survey.now.getTime() - Date.parse(failure.time ?? "")) / 1000,
    }))
    .filter(({ age }) => age <= EVICTION_SECONDS)
    .sort((a, b) => a.age - b.age);
}

/** One for each node, which may have evicted dozens. */
function evictionProblems(pods: readonly ClusterObject[], survey: Survey): Problem[] {
  const all = evictionsOf(pods, survey);
  return [...new Set(all.map(({ node }) => node))].map((subject) => {
    const own = all.filter(({ node }) => node === subject);
    const { pod, age, message } = own[0]!;
    const others = new Set(own.map((failure) => failure.pod)).size - 1;
    const more = others > 0 ? `, and ${counted(others, "other")} before it` : "";
    return {
      subject,
      problem: `has evicted the pod ${pod} ${duration(age)} ago${more}: ${message.trim()}`,
      advice:
        "Free what it was short of, or give it less to do. Then delete the evicted pods, which " +
        "`npx croft kubectl -- get pods -A --field-selector status.phase=Failed` lists.",
    };
  });
}
