// `npm test` in a clone. Without arguments, it leaves the static checks to `npm run lint`.

const args = process.argv.splice(2);
process.argv = process.argv.concat("test", args.length > 0 ? args : "--no-lint");

require("./flotilla.cjs");
