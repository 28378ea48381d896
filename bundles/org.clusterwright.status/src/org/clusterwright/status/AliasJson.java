package org.clusterwright.status;

import java.util.List;

import org.clusterwright.model.stack.ServiceAlias;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** The other names of services, for the JSON of every command that names services. */
public final class AliasJson {
	private AliasJson() {
	}

	public static JsonArray of(List<ServiceAlias> aliases) {
		JsonArray array = new JsonArray();
		for (ServiceAlias alias : aliases) {
			JsonObject object = new JsonObject();
			object.addProperty("name", alias.name());
			object.addProperty("id", alias.id());
			alias.node().ifPresent(node -> object.addProperty("node", node));
			array.add(object);
		}
		return array;
	}
}
