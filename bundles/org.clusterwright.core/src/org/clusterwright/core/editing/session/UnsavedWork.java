package org.clusterwright.core.editing.session;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.clusterwright.core.editing.session.TypedValues.Spot;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.dsl.ide.ElementPath;

/**
 * All that was typed into an open design and is in no file yet.
 *
 * @param file the design's
 * @param saved what that file said when it was last read or written
 * @param text what the editor says
 * @param edits what was typed into generated files
 * @param values what was typed into forms and is not in the text
 */
public record UnsavedWork(URI file, String saved, String text, Map<FileRef, Edit> edits, Map<Spot, Typed> values) {
	private static final int VERSION = 1;

	/** An edited generated file: {@code base} is what the design made, {@code text} what it became. */
	public record Edit(String base, String text) {
		public Edit {
			Objects.requireNonNull(base);
			Objects.requireNonNull(text);
		}
	}

	public UnsavedWork {
		Objects.requireNonNull(file);
		Objects.requireNonNull(saved);
		Objects.requireNonNull(text);
		Objects.requireNonNull(edits);
		Objects.requireNonNull(values);
	}

	public boolean isNone() {
		return saved.equals(text) && edits.isEmpty() && values.isEmpty();
	}

	public String toJson() {
		JsonArray allEdits = new JsonArray();
		edits.forEach((ref, edit) -> allEdits.add(array(ref.node(), ref.path(), edit.base(), edit.text())));
		JsonArray allValues = new JsonArray();
		values.forEach((spot, typed) -> {
			JsonArray steps = new JsonArray();
			spot.element().steps().forEach(s -> steps.add(array(s.feature(), s.type(), s.name().orElse(null), String.valueOf(s.place()))));
			JsonArray value = array(spot.field(), typed.title(), typed.text(), typed.reason().orElse(null));
			value.add(steps);
			allValues.add(value);
		});
		JsonObject all = new JsonObject();
		all.addProperty("version", VERSION);
		all.addProperty("file", file.toString());
		all.addProperty("saved", saved);
		all.addProperty("text", text);
		all.add("edits", allEdits);
		all.add("values", allValues);
		return all.toString();
	}

	private static JsonArray array(String... words) {
		JsonArray array = new JsonArray();
		for (String word : words) {
			array.add(word == null ? JsonNull.INSTANCE : new JsonPrimitive(word));
		}
		return array;
	}

	/** Absent where the text is not of this program or version. */
	public static Optional<UnsavedWork> parse(String json) {
		try {
			JsonObject all = JsonParser.parseString(json).getAsJsonObject();
			if (all.get("version").getAsInt() != VERSION) {
				return Optional.empty();
			}
			Map<FileRef, Edit> edits = new LinkedHashMap<>();
			for (JsonElement e : all.getAsJsonArray("edits")) {
				edits.put(new FileRef(word(e, 0), word(e, 1)), new Edit(word(e, 2), word(e, 3)));
			}
			Map<Spot, Typed> values = new LinkedHashMap<>();
			for (JsonElement e : all.getAsJsonArray("values")) {
				List<ElementPath.Step> steps = new ArrayList<>();
				for (JsonElement s : e.getAsJsonArray().get(4).getAsJsonArray()) {
					steps.add(new ElementPath.Step(word(s, 0), word(s, 1), Optional.ofNullable(word(s, 2)), Integer.parseInt(word(s, 3))));
				}
				values.put(new Spot(word(e, 0), new ElementPath(steps)), new Typed(word(e, 1), word(e, 2), Optional.ofNullable(word(e, 3))));
			}
			return Optional.of(new UnsavedWork(URI.create(all.get("file").getAsString()), all.get("saved").getAsString(), all.get("text").getAsString(), edits, values));
		} catch (JsonParseException | IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException | NullPointerException | UnsupportedOperationException e) {
			return Optional.empty();
		}
	}

	private static String word(JsonElement array, int at) {
		JsonElement word = array.getAsJsonArray().get(at);
		return word.isJsonNull() ? null : word.getAsString();
	}
}
