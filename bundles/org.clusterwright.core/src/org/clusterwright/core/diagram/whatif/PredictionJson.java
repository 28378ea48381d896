package org.clusterwright.core.diagram.whatif;

import java.util.List;
import java.util.function.BiConsumer;

import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.PlacedResource;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Step;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** A prediction for scripts. Times are seconds, nodes and parts are names, and constants are in lowercase with hyphens. */
public final class PredictionJson {
	private PredictionJson() {
	}

	public static JsonObject of(Prediction prediction) {
		JsonObject json = new JsonObject();
		json.add("parts", JsonArrays.of(prediction.failed().stream().map(Part::name).toList()));
		json.addProperty("outcome", word(prediction.verdict()));
		json.addProperty("summary", prediction.summary());
		json.addProperty("seconds", prediction.millis() / 1000.0);
		json.add("quorate", nodes(prediction.quorate()));
		json.add("race", nodes(prediction.race()));
		json.add("unfenceable", nodes(prediction.unfenceable()));
		json.add("fencing", objects(prediction.fences(), PredictionJson::fence));
		json.add("replication", objects(prediction.replicas(), (replica, to) -> {
			to.addProperty("resource", replica.resource().name().value());
			to.addProperty("state", word(replica.state()));
		}));
		json.add("services", objects(prediction.services(), PredictionJson::fate));
		json.add("timeline", objects(prediction.timeline(), PredictionJson::step));
		json.add("unknowns", JsonArrays.of(prediction.unknowns()));
		json.add("assumptions", JsonArrays.of(prediction.assumptions()));
		json.add("resources", objects(prediction.resources(), PredictionJson::resource));
		return json;
	}

	private static void fence(Fence fence, JsonObject to) {
		to.addProperty("node", fence.victim().name().value());
		to.addProperty("by", fence.by().name().value());
		to.addProperty("result", word(fence.result()));
		to.addProperty("method", fence.method().orElse(null));
		to.add("failedMethods", JsonArrays.of(fence.failedMethods()));
		to.add("hit", nodes(fence.hit()));
		to.addProperty("seconds", fence.atMillis() / 1000.0);
	}

	private static void fate(Fate fate, JsonObject to) {
		to.addProperty("name", fate.name());
		to.addProperty("state", word(fate.kind()));
		to.addProperty("from", fate.from().map(n -> n.name().value()).orElse(null));
		to.add("on", nodes(fate.on()));
		to.addProperty("seconds", fate.atMillis() / 1000.0);
		to.addProperty("reason", fate.why());
	}

	private static void resource(PlacedResource resource, JsonObject to) {
		to.addProperty("id", resource.id());
		to.add("from", nodes(resource.from()));
		to.add("on", nodes(resource.on()));
		to.add("promotedFrom", nodes(resource.promotedFrom()));
		to.add("promotedOn", nodes(resource.promotedOn()));
	}

	private static void step(Step step, JsonObject to) {
		to.addProperty("seconds", step.atMillis() / 1000.0);
		to.addProperty("topic", word(step.topic()));
		to.addProperty("text", step.text());
		to.addProperty("source", step.source());
	}

	private static <T> JsonArray objects(List<T> items, BiConsumer<T, JsonObject> fill) {
		JsonArray array = new JsonArray();
		for (T item : items) {
			JsonObject object = new JsonObject();
			fill.accept(item, object);
			array.add(object);
		}
		return array;
	}

	private static JsonArray nodes(List<EffectiveNode> nodes) {
		return JsonArrays.of(nodes.stream().map(n -> n.name().value()).toList());
	}

	private static String word(Enum<?> constant) {
		return Cells.words(constant).replace(' ', '-');
	}
}
