#include "actors/http/api/node/metrics_page.hpp"

#include "messages/metrics/counter.hpp"
#include "messages/system/numbers.hpp"

#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <cmath>
#include <filesystem>
#include <fstream>
#include <limits>
#include <map>
#include <numeric>
#include <sstream>
#include <system_error>
#include <unistd.h>

namespace jindou::actors::http {

namespace {

using prometheus::ClientMetric;
using prometheus::MetricFamily;
using prometheus::MetricType;
using families = std::vector<MetricFamily>;

MetricFamily& add_family(families& to, std::string name, std::string help,
                         MetricType type) {
  auto& family = to.emplace_back();
  family.name = std::move(name);
  family.help = std::move(help);
  family.type = type;
  return family;
}

ClientMetric& add_value(MetricFamily& to, double value) {
  auto& metric = to.metric.emplace_back();
  if (to.type == MetricType::Counter)
    metric.counter.value = value;
  else if (to.type == MetricType::Untyped)
    metric.untyped.value = value;
  else
    metric.gauge.value = value;
  return metric;
}

void add_counters(families& to, const metrics& from) {
  const auto& infos = counter_infos();
  for (std::size_t i = 0; i < infos.size(); ++i) {
    auto& family = add_family(to, std::string{infos[i].name},
                              std::string{infos[i].help}, MetricType::Counter);
    add_value(family, static_cast<double>(from.value(static_cast<counter>(i))));
  }
}

std::vector<ClientMetric::Label> labels_of(const handler_metric& x) {
  std::vector<ClientMetric::Label> out{
    {"pool", std::string{to_string(pool_of(x.event()))}},
    {"event", std::string{to_string(x.event())}}};
  if (!x.handler().empty())
    out.push_back({"handler", x.handler()});
  return out;
}

/// A bucket for every doubling from 2^`first` to 2^`last` units.
ClientMetric::Histogram histogram_of(const handler_metric& x, unsigned first,
                                     unsigned last) {
  ClientMetric::Histogram out;
  auto runs = x.runs();
  for (auto i = first; i <= last; ++i)
    out.bucket.push_back({durations::below(runs, std::uint64_t{1} << i),
                          std::ldexp(x.unit(), static_cast<int>(i))});
  out.sample_count
    = std::accumulate(runs.begin(), runs.end(), std::uint64_t{0});
  out.bucket.push_back(
    {out.sample_count, std::numeric_limits<double>::infinity()});
  out.sample_sum = static_cast<double>(x.sum_ns()) * 1e-9;
  return out;
}

using timed = std::vector<const handler_metric*>;

void add_durations(families& to, const timed& from, const char* name,
                   const char* help, std::pair<unsigned, unsigned> doublings) {
  auto& family = add_family(to, name, help, MetricType::Histogram);
  for (auto* x : from) {
    auto& metric = family.metric.emplace_back();
    metric.label = labels_of(*x);
    metric.histogram = histogram_of(*x, doublings.first, doublings.second);
  }
}

void add_counts(families& to, const timed& from, const char* name,
                const char* help,
                std::uint64_t (handler_metric::*read)() const) {
  auto& family = add_family(to, name, help, MetricType::Counter);
  for (auto* x : from)
    add_value(family, static_cast<double>((x->*read)())).label = labels_of(*x);
}

void add_handlers(families& to, const metrics& from) {
  auto all = from.handlers();
  if (all.empty())
    return;
  add_durations(
    to, all, "jindou_handler_duration_seconds",
    "Duration of one run of an event handler, in seconds. One run "
    "can process a batch of events. Above 3,200 runs per second on one core, "
    "the node times only one run in 16, and counts it 16 times. A run of more "
    "than 20 ms always counts once. Labels: pool is the actor "
    "pool (user, channel or pusher), event is the event type, and "
    "handler is the name of the handler.",
    {0, 20});
  add_counts(to, all, "jindou_handler_events_total",
             "Number of events passed to an event handler. Labels: pool is "
             "the actor pool (user, channel or pusher), event is the event "
             "type, and handler is the name of the handler.",
             &handler_metric::events);
  add_counts(to, all, "jindou_handler_errors_total",
             "Number of events on which an event handler failed with an "
             "error. Rejections by a rule, such as a deny list, are not "
             "counted. Labels: pool is the actor pool (user, channel or "
             "pusher), event is the event type, and handler is the name of "
             "the handler.",
             &handler_metric::errors);
  add_counts(to, all, "jindou_handler_timeouts_total",
             "Number of runs of an event handler that took longer than its "
             "time limit (1 second by default, see "
             "scheduler.handler-time). Labels: pool is the actor pool "
             "(user, channel or pusher), event is the event type, and "
             "handler is the name of the handler.",
             &handler_metric::late);
}

void add_events(families& to, const metrics& from) {
  auto all = from.events();
  if (all.empty())
    return;
  add_durations(to, all, "jindou_event_duration_seconds",
                "Time from the arrival of an event in its queue until its "
                "processing is complete, in seconds. Labels: pool is the "
                "actor pool (user, channel or pusher), and event is the event "
                "type.",
                {6, 25}); // 49 us to 26 s, 100 ms among them
  add_counts(to, all, "jindou_event_errors_total",
             "Number of events that ended with an error. Rejections by a "
             "rule, such as a deny list, are not counted. Labels: pool is "
             "the actor pool (user, channel or pusher), and event is the "
             "event type.",
             &handler_metric::errors);
  add_counts(to, all, "jindou_event_timeouts_total",
             "Number of events that took longer than 5 seconds from their "
             "arrival in the queue until their processing was complete. "
             "Labels: pool is the actor pool (user, channel or pusher), "
             "and event is the event type.",
             &handler_metric::late);
}

/// Reads `a="x",b="y"`.
std::vector<ClientMetric::Label> parse_labels(std::string_view text) {
  std::vector<ClientMetric::Label> out;
  while (!text.empty()) {
    auto equals = text.find("=\"");
    auto end = equals == text.npos ? text.npos : text.find('"', equals + 2);
    if (end == text.npos)
      break;
    out.push_back({std::string{text.substr(0, equals)},
                   std::string{text.substr(equals + 2, end - equals - 2)}});
    text.remove_prefix(end + 1);
    if (text.starts_with(','))
      text.remove_prefix(1);
  }
  return out;
}

void add_gauges(families& to, const metrics& from) {
  std::map<std::string, MetricFamily> by_name;
  for (auto& x : from.gauges()) {
    auto& family = by_name[x.name];
    family.name = x.name;
    family.help = x.help;
    // v2's names end in "_count", which a gauge must not.
    family.type
      = x.name.starts_with("app_") ? MetricType::Untyped : MetricType::Gauge;
    if (x.name.ends_with("_total")) // counted by who has the value
      family.type = MetricType::Counter;
    add_value(family, x.value).label = parse_labels(x.labels);
  }
  for (auto& [name, family] : by_name)
    to.push_back(std::move(family));
}

/// Fields of /proc/self/stat after the name, which may hold spaces.
std::vector<double> process_stat() {
  std::ifstream in{"/proc/self/stat"};
  std::string line;
  std::getline(in, line);
  std::istringstream rest{
    line.substr(std::min(line.rfind(')') + 2, line.size()))};
  std::vector<double> out;
  std::string word;
  while (rest >> word)
    out.push_back(leading_number<double>(word).value_or(0));
  return out;
}

double boot_time() {
  std::ifstream in{"/proc/stat"};
  std::string word;
  while (in >> word)
    if (word == "btime" && in >> word)
      return leading_number<double>(word).value_or(0);
  return 0;
}

double count_open_files() {
  std::error_code failed;
  double n = 0;
  for (std::filesystem::directory_iterator i{"/proc/self/fd", failed}, end;
       !failed && i != end; i.increment(failed))
    ++n;
  return n;
}

void add_process(families& to) {
  using std::chrono::steady_clock;
  thread_local open_files files;
  auto process = read_process();
  if (!process)
    return;
  auto gauge = [&to](const char* name, const char* help, double value) {
    add_value(add_family(to, name, help, MetricType::Gauge), value);
  };
  gauge("process_resident_memory_bytes",
        "Resident memory size of the node process, in bytes.",
        process->resident_bytes);
  gauge("process_open_fds",
        "Number of open file descriptors of the node process, "
        "including sockets. The value is updated at most every 10 "
        "seconds.",
        files.count(steady_clock::now()));
  gauge("process_start_time_seconds",
        "Start time of the node process, in seconds since the Unix "
        "epoch.",
        process->start_seconds);
  add_value(
    add_family(to, "process_cpu_seconds_total",
               "Total user and system CPU time used by the node process, in "
               "seconds.",
               MetricType::Counter),
    process->cpu_seconds);
}

} // namespace

double open_files::count(std::chrono::steady_clock::time_point now) {
  if (now >= again_at_) {
    again_at_ = now + std::chrono::seconds{10};
    last_ = count_open_files();
  }
  return last_;
}

std::optional<process_figures> read_process() {
  // Numbers of proc(5), counted from the field after the name.
  constexpr std::size_t utime = 11, stime = 12, start = 19, rss = 21;
  auto stat = process_stat();
  if (stat.size() <= rss)
    return std::nullopt;
  auto ticks = static_cast<double>(sysconf(_SC_CLK_TCK));
  auto page = static_cast<double>(sysconf(_SC_PAGESIZE));
  return process_figures{stat[rss] * page, boot_time() + stat[start] / ticks,
                         (stat[utime] + stat[stime]) / ticks};
}

std::string metrics_page(const metrics& from) {
  families all;
  add_counters(all, from);
  add_handlers(all, from);
  add_events(all, from);
  add_gauges(all, from);
  add_process(all);
  return prometheus::TextSerializer{}.Serialize(all);
}

} // namespace jindou::actors::http
