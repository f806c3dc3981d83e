#include "storage/backup/log/log_format.hpp"

#include "messages/basics/assert.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/limits.hpp"
#include "storage/varint.hpp"

#include <algorithm>
#include <numeric>
#include <utility>
#include <zstd.h>

namespace jindou::storage::backup_log {

namespace {

/// Higher levels take twice the time, and save a few percent.
constexpr int compression_level = 1;

error bad_frame(const char* why) {
  return {fault::corrupt, 0, 0, std::string{"a frame "} + why};
}

void append_sized(byte_vector& out, byte_span x) {
  append_varint(out, x.size());
  out.insert(out.end(), x.begin(), x.end());
}

void write_u32(std::byte* to, std::uint32_t x) {
  for (unsigned i = 0; i < 4; ++i)
    to[i] = static_cast<std::byte>(x >> (8 * i));
}

std::uint32_t read_u32(const std::byte* from) {
  std::uint32_t res = 0;
  for (unsigned i = 0; i < 4; ++i)
    res |= std::to_integer<std::uint32_t>(from[i]) << (8 * i);
  return res;
}

/// It has the magic number and the size of a skippable frame.
constexpr std::size_t trailer_head_bytes = 8;

/// The last byte is not 0, because a frame that ends with 0 can count as torn.
void append_trailer(byte_vector& out, const byte_vector& content) {
  const auto at = out.size();
  out.resize(at + trailer_head_bytes);
  write_u32(&out[at], ZSTD_MAGIC_SKIPPABLE_START);
  write_u32(&out[at + 4], static_cast<std::uint32_t>(content.size() + 1));
  out.insert(out.end(), content.begin(), content.end());
  out.push_back(std::byte{1});
}

byte_vector framed(const byte_vector& content, const byte_vector& trailer) {
  byte_vector res(frame_head_bytes + ZSTD_compressBound(content.size()));
  const auto size
    = ZSTD_compress(&res[frame_head_bytes], res.size() - frame_head_bytes,
                    content.data(), content.size(), compression_level);
  JINDOU_ASSERT(ZSTD_isError(size) == 0);
  res.resize(frame_head_bytes + size);
  if (!trailer.empty())
    append_trailer(res, trailer);
  const auto body = byte_span{res}.subspan(frame_head_bytes);
  write_u32(res.data(), static_cast<std::uint32_t>(body.size()));
  write_u32(res.data() + 4, record::crc32c(body));
  return res;
}

byte_vector bytes_of_tally(const std::optional<history_tally>& x) {
  byte_vector out;
  if (!x)
    return out;
  for (const auto n : {x->position, x->messages, x->cluster})
    append_varint(out, n);
  append_varint(out, x->absences.size());
  std::uint64_t last_ms = 0;
  for (const auto& one : x->absences)
    for (const auto time_ms : {one.from_ms, one.until_ms})
      append_varint(out, time_ms - std::exchange(last_ms, time_ms));
  return out;
}

void append_descent(byte_vector& out, const history_descent& x) {
  append_sized(out, as_bytes(x.predecessor));
  append_varint(out, x.position);
  append_varint(out, x.earlier.size());
  for (const auto& one : x.earlier) {
    append_sized(out, as_bytes(one.id));
    append_varint(out, one.end.segment);
    append_varint(out, one.end.bytes);
  }
  append_varint(out, x.ancestors.size());
  for (const auto& one : x.ancestors)
    append_sized(out, as_bytes(one));
}

/// Reads the content of a frame. After a failure, all reads return empty
/// values.
class content_reader {
public:
  explicit content_reader(byte_span body) {
    const auto size = ZSTD_getFrameContentSize(body.data(), body.size());
    if (size > frame_bytes_max) // The error codes are larger too.
      return;
    byte_vector plain(size);
    is_good_
      = ZSTD_decompress(plain.data(), size, body.data(), body.size()) == size;
    content_ = shared_bytes{std::move(plain)};
  }

  /// Returns a reader of the trailer of `body`, or nothing if it has none.
  /// Later releases can append fields to it.
  static std::optional<content_reader> of_trailer(byte_span body) {
    const auto size = ZSTD_findFrameCompressedSize(body.data(), body.size());
    if (size >= body.size() || body.size() - size <= trailer_head_bytes)
      return std::nullopt;
    const auto rest = body.subspan(size + trailer_head_bytes);
    content_reader res;
    res.content_ = shared_bytes{byte_vector{rest.begin(), rest.end()}};
    res.is_good_ = true;
    return res;
  }

  std::uint64_t number(std::uint64_t most = UINT64_MAX) {
    std::uint64_t res = 0;
    expect(is_good_ && read_varint(content_.span(), at_, res) && res <= most);
    return is_good_ ? res : 0;
  }

  /// Returns the size of a list or a text, whose items have at least one byte.
  std::size_t size() {
    const auto res = number();
    expect(res <= content_.size() - at_);
    return is_good_ ? res : 0;
  }

  group_id group() {
    return static_cast<group_id>(number(limits::slots));
  }

  shared_bytes bytes() {
    const auto n = size();
    at_ += n;
    return content_.window(at_ - n, at_);
  }

  std::string text() {
    return std::string{as_text(bytes().span())};
  }

  void expect(bool condition) {
    is_good_ = is_good_ && condition;
  }

  bool is_good() const {
    return is_good_;
  }

  bool has_ended_well() const {
    return is_good_ && at_ == content_.size();
  }

private:
  content_reader() = default;

  shared_bytes content_;
  std::size_t at_ = 0;
  bool is_good_ = false;
};

entry_run read_entry_run(content_reader& in, std::uint64_t batch_ms) {
  entry_run res;
  res.group = in.group();
  res.first = in.number();
  res.time_ms = batch_ms - in.number(batch_ms);
  for (auto n = in.size(); n > 0 && in.is_good(); --n) {
    auto rec = in.bytes();
    const auto head = record::read(rec.span());
    in.expect(head && head->group == res.group
              && head->index == res.first + res.records.size());
    res.records.push_back(std::move(rec));
  }
  in.expect(!res.records.empty());
  return res;
}

saved_file read_saved_file(content_reader& in) {
  saved_file res;
  res.key = in.text();
  res.bytes = in.number();
  res.crc = static_cast<std::uint32_t>(in.number(UINT32_MAX));
  in.expect(is_file_key(res.key)); // A restore makes a path of it.
  return res;
}

history_tally read_tally(content_reader& in) {
  history_tally res{in.number(), in.number(), in.number()};
  res.absences.resize(in.number(history_list_max));
  std::uint64_t last_ms = 0;
  for (auto& x : res.absences) {
    x.from_ms = last_ms += in.number();
    x.until_ms = last_ms += in.number();
  }
  return res;
}

history_descent read_descent(content_reader& in) {
  history_descent res{in.text(), in.number()};
  res.earlier.resize(in.number(history_list_max));
  for (auto& x : res.earlier)
    x = {in.text(), {in.number(), in.number()}};
  res.ancestors.resize(in.number(history_list_max));
  for (auto& x : res.ancestors)
    x = in.text();
  return res;
}

} // namespace

byte_vector frame_of(const segment_header& x) {
  byte_vector out;
  append_sized(out, as_bytes(x.history));
  append_varint(out, x.number);
  append_sized(out, as_bytes(x.data_uuid));
  append_varint(out, x.begun_ms);
  append_varint(out, x.after.size());
  for (const auto index : x.after)
    append_varint(out, index);
  auto trailer = bytes_of_tally(x.tally);
  if (x.tally)
    append_descent(trailer, x.descent);
  return framed(out, trailer);
}

byte_vector frame_of(const batch& x) {
  byte_vector out;
  append_varint(out, x.time_ms);
  append_varint(out, x.runs.size());
  for (const auto& run : x.runs) {
    append_varint(out, run.group);
    append_varint(out, run.first);
    append_varint(out, x.time_ms - std::min(run.time_ms, x.time_ms));
    append_varint(out, run.records.size());
    for (const auto& rec : run.records)
      append_sized(out, rec.span());
  }
  append_varint(out, x.digests.size());
  for (const auto& state : x.digests) {
    append_varint(out, state.group);
    append_varint(out, state.index);
    append_varint(out, state.digest);
  }
  append_varint(out, x.files.size());
  for (const auto& file : x.files) {
    append_sized(out, as_bytes(file.key));
    append_varint(out, file.bytes);
    append_varint(out, file.crc);
  }
  append_varint(out, static_cast<std::uint8_t>(x.end));
  return framed(out, bytes_of_tally(x.tally));
}

frame_head head_of_frame(byte_span bytes) {
  return {read_u32(bytes.data()), read_u32(bytes.data() + 4)};
}

result<segment_header> decode_header(byte_span body) {
  content_reader in{body};
  segment_header res;
  res.history = in.text();
  res.number = in.number();
  res.data_uuid = in.text();
  res.begun_ms = in.number();
  res.after.resize(in.number(limits::slots + 1));
  for (auto& index : res.after)
    index = in.number();
  if (auto trailer = content_reader::of_trailer(body)) {
    res.tally = read_tally(*trailer);
    res.descent = read_descent(*trailer);
    in.expect(trailer->is_good());
  }
  if (!in.has_ended_well())
    return bad_frame("is no valid header");
  return res;
}

result<batch> decode_batch(byte_span body) {
  content_reader in{body};
  batch res{.time_ms = in.number()};
  for (auto n = in.size(); n > 0 && in.is_good(); --n)
    res.runs.push_back(read_entry_run(in, res.time_ms));
  for (auto n = in.size(); n > 0 && in.is_good(); --n)
    res.digests.push_back({in.group(), in.number(), in.number()});
  for (auto n = in.size(); n > 0 && in.is_good(); --n)
    res.files.push_back(read_saved_file(in));
  res.end = static_cast<batch_end>(
    in.number(static_cast<std::uint8_t>(batch_end::gap)));
  if (auto trailer = content_reader::of_trailer(body)) {
    res.tally = read_tally(*trailer);
    in.expect(trailer->is_good());
  }
  if (!in.has_ended_well())
    return bad_frame("is no valid batch");
  return res;
}

byte_span take_body(byte_span& frames) {
  if (frames.size() < frame_head_bytes)
    return frames = {};
  const auto rest = frames.subspan(frame_head_bytes);
  const auto size
    = std::min<std::size_t>(head_of_frame(frames).body_bytes, rest.size());
  frames = rest.subspan(size);
  return rest.first(size);
}

std::uint64_t position_of(const group_indexes& last) {
  return std::accumulate(last.begin(), last.end(), std::uint64_t{0});
}

result<void> advance(group_indexes& last, const batch& x) {
  for (const auto& run : x.runs) {
    if (run.group >= last.size() || run.first != last[run.group] + 1)
      return bad_frame("does not continue the entries before it");
    last[run.group] += run.records.size();
  }
  return {};
}

} // namespace jindou::storage::backup_log
