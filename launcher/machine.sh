# The CPUs and memory of the machine or its cgroup, and the server's JVM options for them. Only
# shell built-ins are used: the container image has few tools.

# The root of /proc and /sys; tests set another.
system=

# Prints the user's JVM options, in the order in which the JVM applies them.
user_options() {
  echo " ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${HELIOGRAPH_JAVA_OPTS:-}"
}

# Prints the options that select the collector; none if the user has selected one.
#
# The serial collector takes the least memory, but its pauses grow with the live data. G1 keeps them
# short in a large heap, if the collections that the server requests are concurrent too (ADR 70).
collector_options() {
  for word in $(user_options); do
    case $word in
      -XX:+UseSerialGC | -XX:+UseParallelGC | -XX:+UseG1GC | -XX:+UseZGC | -XX:+UseShenandoahGC) return 0 ;;
    esac
  done
  read_heap
  if [ "$heap_mib" -gt 2048 ]; then
    echo -XX:+UseG1GC -XX:+ExplicitGCInvokesConcurrent -XX:MaxGCPauseMillis=100 -XX:GCTimeRatio=4
    # G1 starts marking at a share of the heap's current size. If a cycle leaves the heap fuller than
    # that, the next one starts at once. Here it leaves at most 60%, and the next one starts at 70%.
    echo -XX:MinHeapFreeRatio=40 -XX:MaxHeapFreeRatio=50 -XX:-G1UseAdaptiveIHOP "-XX:$(marking_threshold_name)=70"
    # All of the young generation is resident, and G1 would give it 60% of the heap.
    case $cpus in [1-8]) echo "-XX:MaxNewSize=$((cpus * 128))m" ;; esac
  else
    echo -XX:+UseSerialGC
    # The memory budget is nearly 3/4 of the heap, and the old generation would get only 2/3. With more live
    # data than that, every collection is a full one.
    [ "$heap_mib" -lt 6 ] || echo "-XX:MaxNewSize=$((heap_mib / 6))m"
  fi
}

# JDK 27 renamed this option (JDK-8227106). It warns about the old name, and earlier JDKs reject the new one.
marking_threshold_name() {
  if [ "$(java_major "$java_home")" -ge 27 ]; then echo G1IHOP; else echo InitiatingHeapOccupancyPercent; fi
}

# Sets heap_mib to the largest heap, or 0 if unknown. A size in the user's options takes precedence over a percentage.
read_heap() {
  read_machine
  heap_size=
  heap_percent=50
  for word in $(user_options); do
    case $word in
      -Xmx*) heap_size=${word#-Xmx} ;;
      -XX:MaxHeapSize=*) heap_size=${word#*=} ;;
      -XX:MaxRAMPercentage=[1-9]*) heap_percent=${word#*=} ;;
    esac
  done
  number=${heap_size%%[!0-9]*}
  case $heap_size in
    [1-9]*[tT]) heap_mib=$((number * 1048576)) ;;
    [1-9]*[gG]) heap_mib=$((number * 1024)) ;;
    [1-9]*[mM]) heap_mib=$number ;;
    [1-9]*[kK]) heap_mib=$(((number + 1023) / 1024)) ;;
    [1-9]*) heap_mib=$(((number + 1048575) / 1048576)) ;;
    *) heap_mib=$((memory_mib * ${heap_percent%%[!0-9]*} / 100)) ;;
  esac
}

# Prints the initial size of the heap.
#
# The serial collector enlarges the young generation only in a full collection. With the 21 MB of a
# 64 MB heap, one query causes several pauses and its temporary objects are promoted.
initial_heap_options() {
  for word in $(user_options); do
    case $word in
      -Xm* | -XX:*HeapSize* | -XX:*New* | -XX:*RAM* | -XX:+Use*GC) echo -Xms64m && return 0 ;;
    esac
  done
  read_heap
  if [ "$memory_mib" -ge 3072 ] && [ "$heap_mib" -le 2048 ]; then
    echo -Xms96m -XX:NewSize=64m
  else
    echo -Xms64m
  fi
}

# Prints the options that make the optimizing compiler cheaper: it inlines and speculates less. With the
# defaults, it takes a core from ingestion and queries for minutes after a start (ADR 32).
compiler_options() {
  echo -XX:InlineSmallCode=700 -XX:FreqInlineSize=120 -XX:MaxInlineLevel=8 -XX:LoopMaxUnroll=8 \
    -XX:TypeProfileLevel=0 -XX:-UseProfiledLoopPredicate
}

# Prints the option that limits the compiler's threads, if the machine has many CPUs for its memory.
# The JVM would start 12 on 16 CPUs, and each can take tens of MiB outside the heap.
compiler_thread_options() {
  read_machine
  if [ "$cpus" -gt 8 ] && [ "$memory_mib" -gt 0 ] && [ "$memory_mib" -lt 7168 ]; then
    echo -XX:CICompilerCount=4
  fi
}

# Prints the number of arenas for glibc's malloc, unless the user has set one. Each arena keeps freed
# memory, and the default is 8 for each CPU of the node, whatever the container's limits.
malloc_arenas() {
  read_machine
  arenas=$((memory_mib / 128 < 8 * cpus ? memory_mib / 128 : 8 * cpus))
  echo "${MALLOC_ARENA_MAX:-$((arenas > 8 ? arenas : 8))}"
}

# Prints the option for transparent huge pages, where a process has to request them. They make a cache
# miss cheaper, most of all in a virtual machine.
page_options() {
  file=$system/sys/kernel/mm/transparent_hugepage/enabled
  [ -r "$file" ] && read -r modes <"$file" || return 0
  case $modes in
    *'[madvise]'*) echo -XX:+UseTransparentHugePages ;;
  esac
}

# Sets cpus and memory_mib; 0 where they are not known.
read_machine() {
  cpus=0
  memory_mib=0
  if [ ! -r "$system/proc/meminfo" ]; then
    cpus=$(sysctl -n hw.ncpu 2>/dev/null) || cpus=0
    bytes=$(sysctl -n hw.memsize 2>/dev/null) || bytes=0
    memory_mib=$((bytes / 1048576))
    return 0
  fi
  while read -r name value _; do
    case $name in
      MemTotal:) memory_mib=$((value / 1024)) ;;
      Cpus_allowed_list:) count_cpus "$value," ;;
    esac
  done <<END
$(cat "$system/proc/meminfo" "$system/proc/self/status")
END
  [ -r "$system/proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) limit_to_cgroup "$system/sys/fs/cgroup" "$group" ;;
      *,memory,*) limit_to_cgroup "$system/sys/fs/cgroup/memory" "$group" ;;
      *,cpu,*) limit_to_cgroup "$system/sys/fs/cgroup/cpu" "$group" ;;
    esac
  done <"$system/proc/self/cgroup"
}

# Adds the CPUs of a list such as "0-3,8," to cpus.
count_cpus() {
  ranges=$1
  while [ -n "$ranges" ]; do
    range=${ranges%%,*}
    ranges=${ranges#*,}
    cpus=$((cpus + ${range#*-} - ${range%-*} + 1))
  done
}

# Applies the limits of the cgroup $2, of version 1 or 2, and of its parents, below the mount point $1.
limit_to_cgroup() {
  group=${2%/}
  while :; do
    for file in memory.max memory.limit_in_bytes; do
      if read_number "$1$group/$file" && [ $((number / 1048576)) -lt "$memory_mib" ]; then
        memory_mib=$((number / 1048576))
      fi
    done
    if read_number "$1$group/cpu.max"; then
      limit_cpus "$number" "$rest"
    elif read_number "$1$group/cpu.cfs_quota_us"; then
      quota=$number
      ! read_number "$1$group/cpu.cfs_period_us" || limit_cpus "$quota" "$number"
    fi
    case $group in
      */*) group=${group%/*} ;;
      *) return 0 ;;
    esac
  done
}

# Lowers cpus to a quota of $1 per period of $2.
limit_cpus() {
  allowed=$((($1 + $2 - 1) / $2))
  [ "$allowed" -ge "$cpus" ] || cpus=$allowed
}

# Sets number and rest to the first line of a file; fails if there is no file, or no limit ("max", -1).
read_number() {
  [ -r "$1" ] && read -r number rest <"$1" || return 1
  case $number in
    '' | *[!0-9]*) return 1 ;;
  esac
}
