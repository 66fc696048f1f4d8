# Trunk's pre-build hook. The shell prints the advice, because `cargo xtask` may first have to be
# compiled. The script is not inline in Trunk.toml, because Trunk logs a hook's arguments.
echo 'Trunk builds the whole production site, which is slow. The quick way is `cargo xtask serve`.'
exec cargo xtask install-site-tools
