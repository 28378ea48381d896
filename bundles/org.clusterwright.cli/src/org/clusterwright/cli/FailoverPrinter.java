package org.clusterwright.cli;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.ClientJudge;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.FenceEvent;

/** Prints the headline of {@code status}: what is down, and whether services would come back if a node died now. */
final class FailoverPrinter {
	private FailoverPrinter() {
	}

	/** They end with an empty line. The reasons are told with their causes. */
	static List<String> lines(ClusterStatus status) {
		List<String> lines = new ArrayList<>(status.outage().stream().toList());
		status.doubt().ifPresent(lines::add);
		lines.add(status.failover().headline());
		status.failover().notes().forEach(note -> lines.add("  " + note));
		lines.add("");
		return lines;
	}

	static void actions(List<AdvisedAction> actions, JsonWriter json) throws IOException {
		json.name("actions").beginArray();
		for (AdvisedAction action : actions) {
			json.beginObject().name("command").value(action.command()).name("says").value(action.says()).endObject();
		}
		json.endArray();
	}

	static void json(ClusterStatus status, JsonWriter json) throws IOException {
		FailoverOutlook outlook = status.failover();
		FindingReport.texts(json, "down", status.down());
		FindingReport.texts(json, "notKnownToRun", status.notKnownToRun());
		json.name("clients").beginArray();
		for (ClientJudge.Asked asked : new ClientJudge(status).asked()) {
			json.beginObject().name("service").value(asked.service()).name("node").value(asked.node()).name("answer")
					.value(asked.answer().state().id()).name("says").value(asked.answer().words()).endObject();
		}
		json.endArray();
		json.name("failover").beginObject().name("answer").value(outlook.reply().id()).name("reasons").beginArray();
		for (Reason reason : outlook.reasons()) {
			json.beginObject().name("answer").value(reason.reply().id()).name("code").value(reason.obstacle().id());
			FindingReport.texts(json, "nodes", reason.nodes());
			json.name("says").value(reason.says()).name("look").value(reason.look());
			actions(reason.actions(), json);
			json.endObject();
		}
		json.endArray().name("nodes").beginArray();
		for (Map.Entry<String, Reply> node : outlook.nodes().entrySet()) {
			json.beginObject().name("name").value(node.getKey()).name("answer").value(node.getValue().id()).endObject();
		}
		json.endArray();
		FindingReport.texts(json, "gaps", outlook.gaps());
		FindingReport.texts(json, "notes", outlook.notes());
		json.endObject().name("fenceHistory").beginArray();
		for (FenceEvent event : status.fenceHistory()) {
			json.beginObject().name("target").value(event.target()).name("action").value(event.action()).name("state")
					.value(event.state()).name("by").value(event.by()).name("completed").value(event.completed())
					.name("reason").value(event.reason()).endObject();
		}
		json.endArray();
	}
}
