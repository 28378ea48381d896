package org.clusterwright.core.document;

import java.util.Collection;
import java.util.function.Function;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;

/** Makes JSON arrays of collections. */
public final class JsonArrays {
	private JsonArrays() {
	}

	public static JsonArray of(Collection<String> texts) {
		JsonArray array = new JsonArray();
		texts.forEach(array::add);
		return array;
	}

	public static <T> JsonArray of(Collection<T> items, Function<T, ? extends JsonElement> form) {
		JsonArray array = new JsonArray();
		items.forEach(item -> array.add(form.apply(item)));
		return array;
	}
}
