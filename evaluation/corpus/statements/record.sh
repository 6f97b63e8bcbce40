#!/bin/sh
# Records the statements of all programs again: record.sh WORK_DIRECTORY [LIBRARY...]
# Needs Python, Node.js, and initdb, pg_ctl, createdb, redis-server and mongod on the PATH. The servers listen on loopback.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
recordings=$here/../../../query/analysis/src/test/resources/statement-corpus
mkdir -p "${1:?usage: record.sh WORK_DIRECTORY [LIBRARY...]}"
cd "$1"
shift
[ $# -gt 0 ] || set -- django ioredis knex peewee pymongo redis_py sequelize sqlalchemy typeorm

cp -R "$here/python" "$here/node" .
[ -d venv ] || { python3 -m venv venv && venv/bin/pip install -q -r python/requirements.txt; }
[ -d node/node_modules ] || (cd node && npm install --ignore-scripts)

export PGHOST=127.0.0.1 PGUSER=shop PGPORT="${PGPORT:-28141}" REDIS_PORT="${REDIS_PORT:-28142}" MONGO_PORT="${MONGO_PORT:-28143}"
data=$(mktemp -d)
mkdir "$data/mongo"
# PostgreSQL does not run as root.
as_owner() { if [ "$(id -u)" = 0 ]; then setpriv --reuid=nobody "$@"; else "$@"; fi; }
[ "$(id -u)" != 0 ] || chown nobody "$data"
redis-server --bind 127.0.0.1 --port "$REDIS_PORT" --save "" >redis.log &
redis=$!
mongod --bind_ip 127.0.0.1 --port "$MONGO_PORT" --nounixsocket --dbpath "$data/mongo" >mongo.log &
mongo=$!
trap 'kill $redis $mongo; as_owner pg_ctl -s -D "$data/pg" -m immediate stop; wait; rm -rf "$data"' EXIT
as_owner initdb -D "$data/pg" -U shop -A trust -E UTF8 --no-sync >initdb.log
as_owner pg_ctl -s -D "$data/pg" -l "$data/pg.log" -o "-h 127.0.0.1 -k $data -F" start

for library; do
  createdb "$library"
  if [ -f "python/with_$library.py" ]; then
    venv/bin/python "python/with_$library.py" >recording
  else
    node "node/with_$library.js" >recording
  fi
  # Every third library in alphabetical order is held out.
  case $library in knex | redis_py | typeorm) part=held-out ;; *) part=design ;; esac
  mkdir -p "$recordings/$part"
  mv recording "$recordings/$part/$library.jsonl"
done
