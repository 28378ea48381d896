package org.clusterwright.cli;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;

import com.google.gson.stream.JsonWriter;

/** Prints each node's answer for each resource that it may get. */
final class ReadinessJson {
	private ReadinessJson() {
	}

	static void print(ClusterStatus status, JsonWriter json) throws IOException {
		json.name("readiness").beginArray();
		for (NodeState node : status.nodes()) {
			NodeReadiness answer = node.answers() ? status.readiness().on(node.name())
					: NodeReadiness.notChecked("the node does not answer");
			json.beginObject().name("node").value(node.name()).name("resources").beginArray();
			for (NodeReadiness.Entry entry : answer.resources().values()) {
				json.beginObject().name("resource").value(entry.id()).name("partOf").value(entry.top());
				FindingReport.texts(json, "checked", entry.questions());
				json.name("dead").value(entry.death().isPresent());
				end(entry.readiness(), json);
			}
			if (!answer.problem().isEmpty()) {
				unasked(status, Readiness.notChecked(answer.problem()), json);
			}
			end(answer.reboot(), json.endArray().name("reboot").beginObject());
			end(answer.machine(), json.name("machine").beginObject());
			json.endObject();
		}
		json.endArray();
	}

	private static void unasked(ClusterStatus status, Readiness why, JsonWriter json) throws IOException {
		Map<String, String> tops = new LinkedHashMap<>();
		status.report().ifPresent(report -> report.instances().forEach(one -> tops.put(one.id(), one.top())));
		for (Map.Entry<String, String> resource : tops.entrySet()) {
			json.beginObject().name("resource").value(resource.getKey()).name("partOf").value(resource.getValue());
			FindingReport.texts(json, "checked", List.of());
			end(why, json.name("dead").value(false));
		}
	}

	private static void end(Readiness readiness, JsonWriter json) throws IOException {
		json.name("answer").value(readiness.state().id()).name("reasons").beginArray();
		for (Readiness.Remark remark : readiness.remarks()) {
			json.beginObject().name("answer").value(remark.state().id()).name("code").value(remark.question())
					.name("says").value(remark.words()).name("gap")
					.value(remark.gap().map(Readiness.Gap::id).orElse(null)).endObject();
		}
		json.endArray().endObject();
	}
}
