#include "storage/backup/offsite/format/object_codec.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/age/age_stream.hpp"
#include "storage/backup/offsite/stores/object_store.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <zstd.h>

namespace jindou::storage::offsite {

namespace {

constexpr std::string_view skippable_frame_magic = "\x50\x2a\x4d\x18";
constexpr std::size_t skippable_head_bytes = 8;
constexpr std::string_view object_first_line = "jindou-object 1\n";

/// The node compresses a base while it serves. This level takes about 300 MB a
/// second.
constexpr int object_compression_level = 1;

std::string header_before_hash(std::string_view name) {
  return std::string{object_first_line} + "name " + std::string{name}
         + "\nprevious ";
}

std::string header_frame(std::string_view name, std::string_view previous) {
  const auto text = header_before_hash(name).append(previous) + '\n';
  std::string res{skippable_frame_magic};
  for (unsigned i = 0; i < 4; ++i)
    res += static_cast<char>(text.size() >> (8 * i));
  return res + text;
}

/// Takes the decrypted chunks. The first one has both frame headers.
class object_decoder {
public:
  explicit object_decoder(std::string_view name) : name_(name) {
    // nop
  }

  result<void> add(std::string_view chunk) {
    if (!std::exchange(has_header_, true))
      TRY(take_header(chunk));
    ZSTD_inBuffer in{chunk.data(), chunk.size(), 0};
    while (in.pos < in.size) {
      const auto before = in.pos + out_.pos;
      missing_ = ZSTD_decompressStream(state_.get(), &out_, &in);
      if (ZSTD_isError(missing_) != 0 || in.pos + out_.pos == before)
        return failure(fault::corrupt, "it cannot be decompressed");
    }
    return {};
  }

  result<opened_object> finish() {
    if (missing_ != 0 || out_.pos != out_.size)
      return failure(fault::corrupt, "its content is incomplete");
    return std::move(res_);
  }

private:
  result<void> take_header(std::string_view& chunk) {
    const auto text
      = chunk.substr(std::min(chunk.size(), skippable_head_bytes));
    if (text.starts_with("jindou-object ")
        && !text.starts_with(object_first_line))
      return failure(fault::newer_schema, "a later release has written it");
    const auto rest
      = text.substr(std::min(text.size(), header_before_hash(name_).size()));
    res_.previous = rest.substr(0, rest.find('\n'));
    const auto wanted = header_frame(name_, res_.previous);
    if (!chunk.starts_with(wanted))
      return failure(fault::corrupt, "it was written under another name");
    chunk.remove_prefix(wanted.size());
    const auto size = ZSTD_getFrameContentSize(chunk.data(), chunk.size());
    if (!state_ || size > object_bytes_max) // The error codes are larger too.
      return failure(fault::corrupt, "its content has no valid size");
    res_.content.resize(size);
    out_ = {res_.content.data(), res_.content.size(), 0};
    return {};
  }

  std::string_view name_;
  std::unique_ptr<ZSTD_DCtx, std::size_t (*)(ZSTD_DCtx*)> state_{
    ZSTD_createDCtx(), ZSTD_freeDCtx};
  bool has_header_ = false;
  opened_object res_;
  ZSTD_outBuffer out_{};
  /// It is 0 at the end of a frame.
  std::size_t missing_ = 1;
};

} // namespace

result<std::string> seal_object(const age_key& key, std::string_view name,
                                std::string_view previous,
                                std::string_view content) {
  const std::unique_ptr<ZSTD_CCtx, std::size_t (*)(ZSTD_CCtx*)> state{
    ZSTD_createCCtx(), ZSTD_freeCCtx};
  if (!state)
    return failure(fault::no_memory, "zstd cannot start");
  ZSTD_CCtx_setParameter(state.get(), ZSTD_c_compressionLevel,
                         object_compression_level);
  age_writer file{key, content.size()};
  file.add(header_frame(name, previous));
  ZSTD_inBuffer in{content.data(), content.size(), 0};
  std::string buffer(age_chunk_bytes, '\0');
  for (std::size_t left = 1; left != 0;) {
    ZSTD_outBuffer out{buffer.data(), buffer.size(), 0};
    left = ZSTD_compressStream2(state.get(), &out, &in, ZSTD_e_end);
    if (ZSTD_isError(left) != 0)
      return failure(fault::no_memory, ZSTD_getErrorName(left));
    file.add({buffer.data(), out.pos});
  }
  return file.finish();
}

result<opened_object> open_object(const age_key& key, std::string_view name,
                                  std::string_view bytes) {
  object_decoder decoder{name};
  const auto read = read_age_file(
    key, bytes, [&decoder](std::string_view x) { return decoder.add(x); });
  auto res = read ? decoder.finish() : read.error();
  if (!res)
    return failure(res.error().what, "cannot read the object "
                                       + std::string{name} + ": "
                                       + res.error().context);
  return res;
}

} // namespace jindou::storage::offsite
