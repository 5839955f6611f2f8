//! The recorder as one Go file. `xtask` includes this module, and puts that file into the site.

/// The texts of the driver and of the probe. The macro `$read` turns the names of files in `extras/recorder` into an array.
macro_rules! sources {
    ($read:ident) => {
        [
            // The first one describes the program.
            &$read![
                "main",
                "copies",
                "effects",
                "lab",
                "operands",
                "order",
                "output",
                "overlay",
                "runs",
                "source",
                "statements"
            ],
            &$read![
                "probe/events",
                "probe/fields",
                "probe/locks",
                "probe/panics",
                "probe/rpcs",
                "probe/stacks",
                "probe/state",
                "probe/trail",
                "probe/values"
            ],
        ]
    };
}
pub(super) use sources;

/// The source of the recorder, for `go run`. Its build tag lets it lie in the folder of the lab.
pub fn join([driver, probe]: [&[&str]; 2]) -> String {
    let mut imports = Vec::new();
    let mut code = String::new();
    for source in driver {
        let (_, rest) = source.split_once("import (").unwrap_or_default();
        let (own, rest) = rest.split_once(')').unwrap_or_default();
        for import in own.split_whitespace() {
            if !imports.contains(&import) {
                imports.push(import);
            }
        }
        code += rest;
    }
    let (about, _) = driver[0].split_once("package main").unwrap_or_default();
    let imports = imports.join("\n\t");
    let probe = probe.join("`, `");
    format!(
        "//go:build ignore\n// +build ignore\n\n{about}package main\n\nimport (\n\t{imports}\n){code}\nvar probeFiles = []string{{`{probe}`}}\n"
    )
}
