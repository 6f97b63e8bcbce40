"""The two releases, and the build of each language. A build returns the command to run."""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

# Downloads and compiled libraries that programs share. The path appears in stack traces.
CACHE = Path("/var/cache/build")


@dataclass(frozen=True)
class Release:
    version: str
    directory: Path
    order_id: str
    customer: str

    @property
    def is_second(self) -> bool:
        return self is RELEASES[1]


RELEASES = [
    Release("1", Path("/srv/app"), "4711", "alice"),
    Release("2", Path("/opt/app-2.0.1"), "982305", "bernard"),
]


def run(directory: Path, *command: str, **environment: str) -> None:
    subprocess.run(
        command, cwd=directory, env=os.environ | environment, stdout=sys.stderr, check=True
    )


def java(release: Release, libraries: dict[str, str]) -> list[str]:
    dependency = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    dependencies = "".join(dependency.format(*n.split(":"), v) for n, v in libraries.items())
    (release.directory / "pom.xml").write_text(
        "<project><modelVersion>4.0.0</modelVersion><groupId>app</groupId><artifactId>app"
        f"</artifactId><version>1</version><dependencies>{dependencies}</dependencies></project>"
    )
    goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies"
    quick = "-XX:TieredStopAtLevel=1"
    run(release.directory, "mvn", "-q", goal, "-DoutputDirectory=lib", MAVEN_OPTS=quick)
    flags = ["-J" + quick, "-cp", "lib/*", "-d", "classes", *(["-g"] if release.is_second else [])]
    run(release.directory, "javac", *flags, "Main.java", "Telemetry.java")
    main = next(release.directory.glob("classes/**/Main.class"))
    name = ".".join(main.relative_to(release.directory / "classes").with_suffix("").parts)
    return ["java", quick, "-cp", "classes:lib/*", name]


def python(release: Release, libraries: dict[str, str]) -> list[str]:
    run(release.directory, "/usr/bin/python3", "-m", "venv", "--without-pip", "venv")
    interpreter = f"{release.directory}/venv/bin/python"
    pip = [sys.executable, "-m", "pip", "--python", interpreter, "install", "-q", "--no-compile"]
    run(release.directory, *pip, *(f"{name}=={version}" for name, version in libraries.items()))
    return [interpreter, "main.py"]


def javascript(release: Release, libraries: dict[str, str]) -> list[str]:
    (release.directory / "package.json").write_text(json.dumps({"dependencies": libraries}))
    run(release.directory, "npm", "install", "--no-audit", "--no-fund", "--ignore-scripts")
    return ["node", "main.js"]


def go(release: Release, libraries: dict[str, str]) -> list[str]:
    directory = release.directory
    (directory / "telemetry").mkdir()
    (directory / "telemetry.go").rename(directory / "telemetry/telemetry.go")
    required = "".join(f"require {name} {version}\n" for name, version in libraries.items())
    (directory / "go.mod").write_text("module example.com/shop\ngo 1.24\n" + required)
    flags = [] if release.is_second else ["-gcflags=-N -l"]
    run(directory, "go", "build", "-mod=mod", *flags, "-o", "app", GOMODCACHE=f"{CACHE}/go/pkg/mod")
    return ["./app"]


def rust(release: Release, libraries: dict[str, str]) -> list[str]:
    features = {"tokio": ["net", "rt-multi-thread", "sync"]}
    required = "".join(
        f'{name} = {{ version = "={version}", features = {features.get(name, [])} }}\n'
        for name, version in libraries.items()
    )
    profile = 'opt-level = 1\ndebug = "line-tables-only"' if release.is_second else ""
    (release.directory / "Cargo.toml").write_text(
        f'[package]\nname = "shop"\nversion = "{release.version}.0.0"\nedition = "2021"\n'
        f'[[bin]]\nname = "shop"\npath = "main.rs"\n[dependencies]\n{required}'
        f"[profile.dev.package.shop]\n{profile}\n"
    )
    directories = {"CARGO_HOME": f"{CACHE}/cargo", "CARGO_TARGET_DIR": f"{CACHE}/target"}
    run(release.directory, "cargo", "build", "-q", **directories)
    return ["env", "RUST_BACKTRACE=1", f"{CACHE}/target/debug/shop"]


def require_debian_packages(libraries: dict[str, str]) -> None:
    for name, version in libraries.items():
        query = ["dpkg-query", "-W", "-f=${source:Upstream-Version}", name]
        if not subprocess.run(query, capture_output=True, text=True, check=False).stdout.startswith(
            version
        ):
            sys.exit(f"{name} {version} is not installed: install it from Debian 12")


def ruby(release: Release, libraries: dict[str, str]) -> list[str]:
    require_debian_packages(libraries)
    return ["ruby", f"{release.directory}/main.rb"]


def php(release: Release, libraries: dict[str, str]) -> list[str]:
    require_debian_packages(libraries)
    return ["php", "main.php"]


def cpp(release: Release, libraries: dict[str, str]) -> list[str]:
    require_debian_packages(libraries)
    flags = ["-std=c++17", "-g1", "-no-pie", "-rdynamic", "-O1" if release.is_second else "-O0"]
    linked = ["-Wl,--as-needed", "-lbacktrace", "-lpqxx", "-lpq", "-lyaml-cpp"]
    run(release.directory, "g++", *flags, "main.cpp", "-o", "app", *linked)
    return ["./app"]


def csharp(release: Release, libraries: dict[str, str]) -> list[str]:
    """Calls the compiler directly: the programs need only the frameworks of the SDK."""
    root = Path(os.environ["DOTNET_ROOT"])
    framework = {"name": "Microsoft.AspNetCore.App", "version": libraries["aspnetcore"]}
    options = {"framework": framework, "configProperties": {"System.Globalization.Invariant": True}}
    (release.directory / "app.runtimeconfig.json").write_text(
        json.dumps({"runtimeOptions": options})
    )
    references = [f"-r:{file}" for file in root.glob("packs/*.App.Ref/*/ref/*/*.dll")]
    compiler = next(root.glob("sdk/*/Roslyn/bincore/csc.dll"))
    flags = ["-nologo", "-out:app.dll", "-optimize+" if release.is_second else "-debug:portable"]
    command = [f"{root}/dotnet", str(compiler), *flags, *references, "Main.cs", "Telemetry.cs"]
    run(release.directory, *command, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT="1")
    return [f"{root}/dotnet", "app.dll"]


BUILDS: dict[str, Callable[[Release, dict[str, str]], list[str]]] = {
    build.__name__: build for build in (java, python, javascript, go, rust, ruby, php, cpp, csharp)
}
