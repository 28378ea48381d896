package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.findings.Code;

/** Fixes for data that stays behind in a failover. */
final class DataFixes {
	static final List<FixRule> RULES = List.of(
			of(Code.DATA_STAYS_BEHIND, DataFixes::ontoMount),
			also(Code.DATA_STAYS_BEHIND, "mount", DataFixes::mountThere),
			also(Code.DATA_STAYS_BEHIND, "shared", DataFixes::shared),
			also(Code.DATA_STAYS_BEHIND, "local", DataFixes::local),
			of(Code.GUEST_IMAGE_UNSHARED, DataFixes::shared),
			also(Code.GUEST_TPM_STAYS_BEHIND, "shared", problem -> shared(problem, () -> GuestStates.TPM_DIRECTORY)),
			also(Code.WRONG_BLOCK_DEVICE, "shared", DataFixes::shared));

	private DataFixes() {
	}

	private static Stream<Cure> ontoMount(Problem problem) {
		String path = DataPlaces.plain(problem.arg("path"));
		return problem.values("mount").stream().map(mount -> mount + path.substring(path.lastIndexOf('/')))
				.flatMap(moved -> problem.change(Setting.class, "Change to " + moved,
						setting -> Parameters.set(setting, moved)));
	}

	/** For a database whose directory the design does not name. A mount that something else names must stay. */
	private static Stream<Cure> mountThere(Problem problem) {
		String path = problem.arg("path");
		for (String mount : problem.values("spare-mount")) {
			List<Setting> settings = EObjects.all(problem.cluster(), Setting.class).filter(setting -> Parameters
					.texts(setting.getValues()).stream().anyMatch(text -> (text + "/").startsWith(mount + "/")))
					.toList();
			List<CibPair> pairs = EObjects.all(problem.cluster(), CibPair.class).filter(pair -> Parameters
					.texts(pair.getValues()).stream().anyMatch(text -> (text + "/").startsWith(mount + "/"))).toList();
			String title = "Mount its file system at " + path + " instead of " + mount;
			if (settings.size() == 1 && pairs.isEmpty()) {
				return problem.change(settings.getFirst(), title, setting -> Parameters.set(setting, path));
			} else if (pairs.size() == 1 && settings.isEmpty()) {
				return problem.change(pairs.getFirst(), title, pair -> Parameters.set(pair.getValues(), List.of(path)));
			}
		}
		return Stream.empty();
	}

	private static Stream<Cure> shared(Problem problem) {
		return shared(problem, () -> problem.arg("path"));
	}

	private static Stream<Cure> shared(Problem problem, Supplier<String> path) {
		return declare(problem, path, SetupClause.SHARED_PATH, "All nodes share it by other means");
	}

	private static Stream<Cure> local(Problem problem) {
		return declare(problem, () -> problem.arg("path"), SetupClause.LOCAL_PATH,
				"Accept that a failover leaves it behind");
	}

	private static Stream<Cure> declare(Problem problem, Supplier<String> path, String key, String meaning) {
		List<String> names = problem.values("service");
		return problem.effective().services().all().stream().filter(service -> names.contains(service.name().value()))
				.limit(1).flatMap(service -> {
					List<String> paths = new ArrayList<>(service.setup(key).stream().map(Effective::value).toList());
					paths.add(path.get());
					return problem.change(service.design(), meaning + ": add '" + key + " " + paths.getLast() + "'",
							block -> ServiceSetup.set(block, key, paths));
				});
	}
}
