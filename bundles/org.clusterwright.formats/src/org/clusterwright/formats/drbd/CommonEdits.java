package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.TracedText;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.DrbdDefaults;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Edits of the includes and of the global and common sections. */
record CommonEdits(EffectiveCluster cluster, Drbd drbd, TracedText content) implements StatementEdits {
	@Override
	public List<DesignChange> change(DrbdLines.Statement was, List<String> is) {
		String what = was.key() + " " + String.join(" ", is) + " instead of " + String.join(" ", was.values());
		if (isInclude(was)) {
			return includes(what, patterns -> Collections.replaceAll(patterns, was.values().get(0), String.join(" ", is)));
		}
		EObject written = was.words().stream().findFirst().flatMap(w -> content.originAt(w.offset())).map(Origin::element).orElse(drbd);
		if (was.values().stream().anyMatch(v -> v.contains(Secrets.MARK))) {
			throw new IllegalArgumentException("it is a secret; change its value in the secrets file");
		}
		Optional<String> typed = typed(was, is);
		return switch (written) {
			case Option option -> way(what, () -> Parameters.set(option.getValues(), is));
			case Setting setting when typed.isPresent() && !setting.getKey().startsWith("no-") -> way(what, () -> Parameters.set(setting, typed.get()));
			default -> way(what, () -> {
				write(was, is, Optional.empty());
				if (written instanceof Setting setting) {
					EcoreUtil.remove(setting);
				}
			});
		};
	}

	@Override
	public List<DesignChange> remove(DrbdLines.Statement was, Origin origin) {
		if (isInclude(was)) {
			String pattern = was.values().get(0);
			cluster.replication().files().stream().filter(f -> DrbdFiles.matches(pattern, f)).findFirst().ifPresent(f -> {
				throw new IllegalArgumentException("DRBD would no longer read " + f);
			});
			return includes("stop including " + pattern, patterns -> patterns.remove(pattern));
		}
		if (origin.element() instanceof DualPrimary dual) {
			// The next round writes the other of its two options, if the file still has it.
			return way("remove dual-primary", () -> EcoreUtil.remove(dual));
		}
		return origin instanceof Origin.Set ? way("remove " + was.key(), () -> EcoreUtil.remove(origin.element()))
				: way("leave out " + was.key(), () -> DrbdDefaults.leaveOut(drbd, was.key()));
	}

	@Override
	public List<DesignChange> add(DrbdLines.Statement is, Supplier<Optional<Statement>> behind) {
		String what = (is.key() + " " + String.join(" ", is.values())).strip();
		if (isInclude(is)) {
			return includes(what, patterns -> patterns.add(is.values().get(0)));
		}
		boolean known = is.sections().equals(List.of("global")) || is.sections().equals(List.of("common"))
				|| is.sections().equals(List.of("common", is.section())) && cluster.replication().dialect().sections().contains(is.section());
		return known ? way(what, () -> write(is, is.values(), behind.get())) : List.of();
	}

	private void write(DrbdLines.Statement statement, List<String> values, Optional<Statement> behind) {
		Block owner = statement.section().equals("common") ? drbd : Parameters.section(drbd, statement.section());
		DrbdDefaults.restore(drbd, statement.key());
		typed(statement, values).ifPresentOrElse(v -> Insertions.put(owner, behind, Parameters.setting(statement.key(), List.of(Parameters.text(v)))),
				() -> Parameters.option(owner, statement.key(), values));
	}

	private Optional<String> typed(DrbdLines.Statement statement, List<String> values) {
		String block = statement.section().equals("common") && statement.key().equals("protocol") ? "drbd" : "drbd." + statement.section();
		return cluster.catalog().spec(block, statement.key()).flatMap(spec -> DrbdUnits.exact(cluster.replication().dialect(), statement.section(), spec, values));
	}

	private static boolean isInclude(DrbdLines.Statement statement) {
		return statement.sections().isEmpty() && statement.key().equals(DrbdFiles.INCLUDE) && statement.words().size() == 1;
	}

	private List<DesignChange> includes(String what, Consumer<List<String>> change) {
		return way(what, () -> {
			List<String> patterns = new ArrayList<>(new DrbdFiles(drbd).includes().stream().map(Effective::value).toList());
			change.accept(patterns);
			if (patterns.isEmpty()) {
				Parameters.unset(drbd, DrbdFiles.INCLUDE);
			} else {
				Parameters.set(drbd, DrbdFiles.INCLUDE, patterns.stream().map(Parameters::text).toList());
			}
		});
	}

	private static List<DesignChange> way(String what, Runnable change) {
		return List.of(new DesignChange(Reach.HERE, "DRBD: " + what, change));
	}
}
