package org.clusterwright.formats.hosts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.imports.RawLines;

/** What a hosts file says: the names and comments of each address, and the malformed lines and comments that belong to no address. */
record FoundHosts(Map<String, List<String>> names, Map<String, List<String>> comments, List<String> rest) {
	static FoundHosts of(String text) {
		FoundHosts found = new FoundHosts(new LinkedHashMap<>(), new HashMap<>(), new ArrayList<>());
		List<String> pending = new ArrayList<>();
		for (HostsTree line : new HostsParser().read(text).tree()) {
			switch (line) {
				case HostsTree.Entry entry -> {
					String address = entry.address().text();
					found.names.computeIfAbsent(address, k -> new ArrayList<>()).addAll(entry.names().stream().map(NativeToken::text).toList());
					pending.add(entry.end());
					pending.stream().map(RawLines::commentText).filter(c -> !c.isEmpty())
							.forEach(c -> found.comments.computeIfAbsent(address, k -> new ArrayList<>()).add(c));
					pending.clear();
				}
				case HostsTree.Verbatim other -> (other.isMalformed() ? found.rest : pending).add(other.source());
			}
		}
		pending.stream().filter(l -> !l.isBlank()).forEach(found.rest::add);
		found.names.replaceAll((address, names) -> List.copyOf(new LinkedHashSet<>(names)));
		return found;
	}
}
