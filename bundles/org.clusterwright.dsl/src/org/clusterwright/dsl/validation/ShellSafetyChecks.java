package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** Values that go where quoting cannot protect them: a fence agent's input, which has one parameter to a line, and the paths that scp passes to a remote shell. */
public class ShellSafetyChecks extends DslChecks {
	private static final Pattern PARAMETER = Pattern.compile("\\w[\\w.-]*");
	private static final Pattern PLAIN_PATH = Pattern.compile("/[\\w./+-]+");
	/** A key in any other place could be a file that means something to the system, such as /etc/nologin. */
	private static final Pattern KEY_PLACE = Pattern.compile("/etc/(?:corosync|cluster|pacemaker|ais)/.+|.*/[^/]*(?<!authorized_)key[^/]*");

	@Check
	public void fenceOptionIsOneLine(Option option) {
		fenceParameter(option, option.getKey(), option.getValues(), Literals.OPTION__KEY);
	}

	@Check
	public void fenceParameterIsOneLine(Setting setting) {
		fenceParameter(setting, setting.getKey(), setting.getValues(), Literals.SETTING__KEY);
	}

	private void fenceParameter(EObject statement, String key, List<Value> values, EStructuralFeature place) {
		if (key == null || !(statement.eContainer() instanceof FenceDevice || statement.eContainer() instanceof FenceCall)) {
			return;
		}
		if (!PARAMETER.matcher(key).matches()) {
			report(Code.FENCE_VALUE, statement, place, InterfaceChecks.printable(key), "a parameter name may contain only letters, digits, '_', '.' and '-'");
		} else if (values.stream().map(Settings::text).flatMapToInt(String::chars).anyMatch(Character::isISOControl)) {
			report(Code.FENCE_VALUE, statement, place, key, "line breaks and control characters are not allowed here");
		}
	}

	@Check
	public void keyFilesAreHarmless(Cluster cluster) {
		for (KeyFile key : effective(cluster).keyFiles()) {
			String path = key.path().value();
			if (!PLAIN_PATH.matcher(path).matches() || path.contains("/../")) {
				refuse(key, cluster, "use an absolute path made of letters, digits and _ . + -");
			} else if (!KEY_PLACE.matcher(path).matches()) {
				refuse(key, cluster, "root would create this file on every node; use one with 'key' in its name");
			}
		}
	}

	private void refuse(KeyFile key, Cluster cluster, String why) {
		reportValue(Code.BAD_VALUE, Code.BAD_VALUE.severity(), key.path(), cluster, Arg.of("parameter", InterfaceChecks.printable(key.path().value())), why);
	}
}
