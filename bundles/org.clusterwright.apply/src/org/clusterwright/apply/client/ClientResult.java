package org.clusterwright.apply.client;

import org.clusterwright.model.text.Identified;

import com.google.gson.JsonObject;

/**
 * What a client has found of a service.
 *
 * @param resource      the ID of the service's resource at the top
 * @param from          the node that it has left or stayed on, by the design's name
 * @param node          the node on which it was tried, by the design's name
 * @param outageSeconds from the end of its address or port to the first good answer; negative if that was not measured
 * @param isUpperBound  whether the answer may have come earlier than it was seen
 * @param detail        what has answered, what is wrong, or why nothing was checked; without a period
 */
public record ClientResult(String service, String resource, String from, String node, Verdict verdict,
		double outageSeconds, boolean isUpperBound, String detail) {
	public enum Verdict implements Identified {
		ANSWERS, NOT_CHECKED, NO_ANSWER, DIED, NOT_STARTED;

	}

	public boolean hasFailed() {
		return verdict != Verdict.ANSWERS && verdict != Verdict.NOT_CHECKED;
	}

	/** Such as "6 s" or "at most 6 s"; empty if it was not measured. */
	public String outage() {
		if (outageSeconds < 0) {
			return "";
		}
		return isUpperBound ? "at most " + (long) Math.ceil(outageSeconds) + " s"
				: Math.max(1, Math.round(outageSeconds)) + " s";
	}

	public JsonObject json() {
		JsonObject json = new JsonObject();
		json.addProperty("service", service);
		json.addProperty("from", from);
		json.addProperty("node", node);
		json.addProperty("verdict", verdict.id());
		json.addProperty("outageSeconds", outageSeconds < 0 ? null : outageSeconds);
		json.addProperty("atMost", isUpperBound);
		json.addProperty("detail", detail);
		return json;
	}

	public String sentence() {
		return service + switch (verdict) {
			case ANSWERS -> outage().isEmpty() ? " answers on " + node
					: " answers again after " + outage() + ", on " + node;
			case NOT_CHECKED -> " was not checked by a client on " + node;
			case NO_ANSWER -> from.equals(node) ? " fails the client check on " + node
					: " has started on " + node + ", but fails the client check";
			case DIED -> " has died on " + node + " after its start";
			case NOT_STARTED -> " has not started on " + node;
		} + ": " + detail + ".";
	}
}
